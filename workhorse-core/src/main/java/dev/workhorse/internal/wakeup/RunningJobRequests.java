package dev.workhorse.internal.wakeup;

import java.util.UUID;

/**
 * Receives the committed requests of this node's callers about running jobs. These
 * requests are not sent to other nodes, which learn of them from their next heartbeat.
 */
public interface RunningJobRequests {

	/**
	 * A newer job of the same key has replaced a running job.
	 */
	default void onSuperseded(UUID jobId) {
	}

	/**
	 * A caller has asked to cancel a running job.
	 * @param interrupt whether to interrupt the handler's thread
	 */
	default void onCancelRequested(UUID jobId, boolean interrupt) {
	}

	/**
	 * The personal data of a claimed job was erased, which has ended its attempt.
	 */
	default void onErased(UUID jobId) {
	}

}
