package dev.workhorse.internal.operations.shares;

/**
 * The shares of a queue's backlog and of its slots.
 *
 * @param ready the jobs that are due and not paused by type or key
 * @param running the running jobs
 */
public record QueueShares(Shares ready, Shares running) {
}
