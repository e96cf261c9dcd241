package dev.workhorse.internal.handler;

import dev.workhorse.handler.LeaseLostException;

/**
 * Rolls back the transaction of a {@code @Transactional} handler that has lost a job.
 */
public final class CommitRefusedException extends LeaseLostException {

	CommitRefusedException() {
		super("The commit");
	}

}
