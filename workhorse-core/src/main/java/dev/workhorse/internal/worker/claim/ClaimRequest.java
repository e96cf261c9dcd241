package dev.workhorse.internal.worker.claim;

import java.util.Collection;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Describes which jobs a node wants to claim from a queue.
 *
 * @param queue the queue
 * @param types the job types that the node handles
 * @param ahead for a claim that prefetches jobs before threads are free, the types that
 * it may take; {@code null} for an ordinary claim, which takes any of {@code types}
 * @param maxJobs how many jobs to claim at most
 * @param after the cursors from which to read the queue, in claim order; the claim reads
 * from each cursor until it reaches the priority of the next cursor
 */
public record ClaimRequest(String queue, Collection<String> types, @Nullable Collection<String> ahead, int maxJobs,
		List<ClaimCursor> after) {

	/** The cursors of a claim that reads the whole queue. */
	public static final List<ClaimCursor> FROM_START = List.of(ClaimCursor.START);

	ClaimRequest withMaxJobs(int jobs) {
		return new ClaimRequest(this.queue, this.types, this.ahead, jobs, this.after);
	}

	ClaimRequest withCursors(List<ClaimCursor> cursors) {
		return new ClaimRequest(this.queue, this.types, this.ahead, this.maxJobs, cursors);
	}

}
