/**
 * Inspects and manages jobs, keys, queues and nodes.
 * <p>
 * Reads are bounded, and their results say when they have stopped early. A search
 * proceeds in pages, called steps. Counting a search reads its first page and up to
 * 10,000 jobs of each state; of a state with more jobs than that, it reads 1,000. A
 * folded search, which collapses the runs of recurring jobs, scans up to 250,000 more
 * jobs in a step if it finds few. Suggestions have 1,000 values each, from the newest
 * 10,000 jobs and 1,000 each of live jobs, dead letters, recurring jobs and nodes.
 * Counting dead letters skips up to 100,000 replaced ones that maintenance has not yet
 * flagged as replaced.
 * <p>
 * The breakdown of where a job spent its time ({@code JobSpan}) covers its latest 1,000
 * attempts and waits, 1,000 steps, 20 children, and the ends of 10,000 prerequisites and
 * awaited children each. Finding the reasons why jobs are blocked ({@code JobHold}) reads
 * up to 10,000 links to prerequisites per call, but at least 10 for each job. The last
 * error in a paused queue is sought among 10,000 retrying jobs and 1,000 dead letters.
 * Workflows in progress and stuck ones are found among 10,000 jobs of each kind and
 * 30,000 waits, and stuck ones also among 100,000 ready and 1,000 paused or unhandled
 * jobs.
 * <p>
 * The errors of a job take at most 1/64 of the max heap and 16 MiB. A page of signals,
 * and the event filters of blocked jobs, take at most 1/256 of the max heap and 64 MiB.
 * <p>
 * Ready jobs are counted in up to 1,000 queues, and unhandled jobs among 100,000 ready
 * ones. Running jobs have one bound of 100,000, scheduled and waiting jobs share another,
 * and each finished state has its own. A gauge has at most 1,000 rows.
 * <p>
 * A step of a text search ends after 10,000 jobs, or once it has read 1/64 of the max
 * heap or 16 MiB, including their parents, their errors and the jobs that emitted their
 * events. A page with collapsed runs ends after 30,000 jobs. A diagnosis has 100 steps,
 * 100 timeline entries, 25 errors and 20 children, and counts up to 100,000 children. The
 * endpoint reports that one of these bounds was reached with {@code stepsCapped},
 * {@code timelineCapped}, {@code errorsCapped}, {@code capped} and {@code countsCapped}.
 * <p>
 * The graph of a workflow reads 500,000 jobs and links; if more than 100 jobs are alike,
 * their common links count only once. It also stops at 50,000 jobs and links that remain
 * after it has merged the jobs that have the same type, state and neighbors. It loads
 * quickly even for a group of 100,000, unless each member has children or dependents.
 * <p>
 * The history keeps 1,000 types an hour for each node, and ten classes of errors for each
 * type and time bucket. Its totals include the other types.
 * <p>
 * A search counts every failed job as failed, including those that were dismissed or
 * replaced. The groups of dead letters leave these out.
 */
@NullMarked
package dev.workhorse.operations;

import org.jspecify.annotations.NullMarked;
