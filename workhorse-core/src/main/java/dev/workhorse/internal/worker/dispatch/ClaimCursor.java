package dev.workhorse.internal.worker.dispatch;

import java.util.UUID;

/**
 * A position in the order in which the jobs of a queue are claimed.
 *
 * @param rank the priority, negated
 * @param runAt when the job was due, as text that PostgreSQL reads
 * @param jobId the job
 */
public record ClaimCursor(int rank, String runAt, UUID jobId) {

	/** Before every job. */
	public static final ClaimCursor START = new ClaimCursor(Short.MIN_VALUE, "-infinity", new UUID(0, 0));

}
