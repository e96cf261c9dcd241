package dev.workhorse.internal.setup;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

/**
 * The settings and configuration warnings that a running node has reported. The Actuator
 * endpoint returns this record as JSON, so released components must keep their names.
 *
 * @param id identifies this report; it is not the id under which the node runs jobs
 * @param name the name of the node
 * @param runsJobs whether its worker is enabled
 * @param reportedAt when it last reported
 * @param retentionMs the store's retentions, as the node last saw them
 * @param warnings its warnings since it started
 */
public record NodeSetup(UUID id, String name, boolean runsJobs, Instant reportedAt, Retention retentionMs,
		List<SetupWarnings.Entry> warnings) {

	/**
	 * Retention times in milliseconds.
	 *
	 * @param succeeded of succeeded jobs
	 * @param failed of dead letters; unless a node has set it, from when they are closed
	 * @param cancelled of cancelled jobs
	 * @param events of dispatched events
	 */
	public record Retention(long succeeded, long failed, long cancelled, long events) {

	}

}
