package dev.workhorse.internal.worker.claim;

import java.util.Collection;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The jobs that a node asks a queue for.
 *
 * @param queue the queue
 * @param types the job types that the node handles
 * @param ahead the types it may claim ahead of free slots, {@code null} for a claim for
 * free slots, which takes any job
 * @param maxJobs how many jobs to claim at most
 * @param after the positions after which to begin, in order; each applies up to the
 * priority of the next one
 */
public record ClaimRequest(String queue, Collection<String> types, @Nullable Collection<String> ahead, int maxJobs,
		List<ClaimCursor> after) {

	/** The cursors of a claim that reads the whole queue. */
	public static final List<ClaimCursor> FROM_START = List.of(ClaimCursor.START);

	ClaimRequest from(List<ClaimCursor> cursors) {
		return new ClaimRequest(this.queue, this.types, this.ahead, this.maxJobs, cursors);
	}

}
