package dev.workhorse.internal.link;

import dev.workhorse.workflow.GroupProgress;

/**
 * The progress of a group. Applications serialize this record to JSON, so the component
 * names must not change.
 *
 * @param total the sum of the other counts
 * @param pending the jobs that have not ended
 * @param succeeded the jobs that succeeded
 * @param failed the dead letters
 * @param cancelled the jobs that were cancelled
 * @param removed the jobs that were purged
 */
public record GroupCounts(int total, int pending, int succeeded, int failed, int cancelled,
		int removed) implements GroupProgress {

}
