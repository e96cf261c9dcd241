package dev.workhorse.internal.operations.shares;

import java.util.List;

/**
 * The largest shares of a sample of jobs or failures, largest first.
 *
 * @param jobs the size of the sample
 * @param capped whether there may be more than were sampled
 * @param types the largest shares by job type
 * @param keys the largest shares by concurrency key
 * @param nodes the largest shares by node
 * @param typeCount how many types the sample has
 * @param keyCount how many keys it has
 * @param jobsWithKey how many of its jobs have a key
 */
public record Shares(long jobs, boolean capped, List<Share> types, List<Share> keys, List<Share> nodes, long typeCount,
		long keyCount, long jobsWithKey) {

	static final Shares NONE = new Shares(0, false, List.of(), List.of(), List.of(), 0, 0, 0);

}
