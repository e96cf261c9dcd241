package dev.workhorse.internal.view;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Request and job counts for each minute of the last hour, summed over all nodes. A node
 * adds its counts once a minute, so the current minute lacks the counts of other nodes.
 *
 * @param from when the first minute began
 * @param total the counts of all queues together
 * @param queues the counts of each queue
 * @param requests the number of enqueue requests in the hour, by how they used their key
 * (such as idempotency or debounce) and then by outcome
 */
public record JobActivity(Instant from, Minutes total, Map<String, Minutes> queues,
		Map<String, Map<String, Long>> requests) {

	/**
	 * The number of complete minutes in each list. One more entry follows for the current
	 * minute.
	 */
	public static final int MINUTES = 60;

	/**
	 * The counts of the last hour. Each list has one entry for each minute.
	 *
	 * @param accepted requests that created a job
	 * @param repeated requests that got an existing job
	 * @param succeeded jobs that succeeded
	 * @param failed jobs that failed permanently
	 * @param waited the 95th percentile of the wait of due jobs in milliseconds, rounded
	 * up; {@code null} if none started
	 */
	public record Minutes(List<Long> accepted, List<Long> repeated, List<Long> succeeded, List<Long> failed,
			List<@Nullable Long> waited) {

	}

}
