package dev.workhorse.operations;

/**
 * How many unfinished jobs of a queue are in a state.
 *
 * @param queue the queue
 * @param state the state
 * @param jobs the number of jobs; counting stops at 100,000 for the ready jobs of each
 * queue, and for each other state
 */
public record QueueCount(String queue, JobState state, long jobs) {

}
