package dev.workhorse.internal.view;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import dev.workhorse.operations.QueueCount;

/**
 * A snapshot of counts for the whole job store.
 *
 * @param takenAt when they were taken
 * @param jobs live jobs by queue and state
 * @param oldestReady the due time of the oldest work that has not started, by queue: a
 * ready job, or a delayed job, event or schedule that no node has made ready
 * @param keys the number of keys in use, by mode; estimated once it reaches
 * {@link OperatorJobs#COUNT_LIMIT}
 * @param unhandled due jobs that no live node handles
 * @param deadLetters dead letters that were not dismissed, run again or replaced, by
 * queue and type
 * @param nodes live nodes that run jobs
 */
public record JobStatistics(Instant takenAt, List<QueueCount> jobs, Map<String, Instant> oldestReady,
		Map<String, Long> keys, List<UnhandledType> unhandled, List<DeadLetterCount> deadLetters, long nodes) {

}
