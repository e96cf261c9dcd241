package dev.workhorse.workflow;

/**
 * The members of a group, or the prerequisites of a job, counted by state.
 *
 * @param total the sum of the other counts
 * @param pending the jobs that have not ended, including those that will be retried
 * @param succeeded the jobs that succeeded
 * @param failed the dead letters
 * @param cancelled the jobs that were cancelled
 * @param removed the jobs that were purged
 */
public record GroupProgress(int total, int pending, int succeeded, int failed, int cancelled, int removed) {
}
