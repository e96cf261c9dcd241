/**
 * Inspects and manages jobs, keys, queues and nodes.
 * <p>
 * Reads are bounded, and their results say when they have stopped early. The counts of a
 * search look at its first step and 10,000 jobs of each state, or 1,000 of a state that
 * has more. A folded search that finds few jobs skims up to 250,000 more in a step.
 * Suggestions have 1,000 values each, from the newest 10,000 jobs and 1,000 each of live
 * jobs, dead letters, recurring jobs and nodes. Counting dead letters skips up to 100,000
 * replaced ones that maintenance has not marked yet.
 * <p>
 * The spans of a job cover its latest 1,000 attempts and waits, 1,000 steps, 20 children,
 * and the ends of 10,000 prerequisites and awaited children each. Holds read 10,000 links
 * for a call, and at least 10 for each job. The last error of a pause is sought among
 * 10,000 retrying jobs and 1,000 dead letters. Workflows in progress and stuck ones are
 * found among 10,000 jobs of each kind and 30,000 waits, and stuck ones also among
 * 100,000 ready and 1,000 paused or unhandled jobs.
 * <p>
 * The errors of a job take at most 1/64 of the max heap and 16 MiB. A page of signals,
 * and the event filters of holds, take at most 1/256 and 64 MiB.
 */
@NullMarked
package dev.workhorse.operations;

import org.jspecify.annotations.NullMarked;
