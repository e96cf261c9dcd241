package dev.workhorse.internal.view;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The status of this node's worker.
 *
 * @param enabled whether this node is configured to run jobs
 * @param working whether it runs and its heartbeat reaches the database
 * @param listening whether notifications from other nodes arrive; otherwise it only polls
 * @param types the job types this node handles
 * @param slots the max number of jobs that this node can run at once
 * @param inFlight the number of jobs claimed by this node and not yet ended, by queue
 * @param freeSlots how many more jobs this node could run at once, by queue
 * @param unreadable the latest job of each type whose payload this node could not read
 * since it was started
 * @param sincePoll how long ago this node last polled successfully, {@code null} if it
 * never has
 * @param schemaVersion the version of the schema this node works with
 */
public record WorkerStatus(boolean enabled, boolean working, boolean listening, Set<String> types, int slots,
		Map<String, Integer> inFlight, Map<String, Integer> freeSlots, Map<String, UUID> unreadable,
		@Nullable Duration sincePoll, int schemaVersion) {

}
