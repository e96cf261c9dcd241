package dev.workhorse.internal.observation;

import dev.workhorse.observation.AttemptOutcome;
import dev.workhorse.observation.WorkhorseListener.AttemptEnded;

/**
 * Decides which attempts count as failed, so that all views agree.
 */
public final class FailedAttempts {

	private FailedAttempts() {
	}

	/**
	 * Whether the handler has failed. A job can also fail without a call of its handler,
	 * for example at its deadline.
	 */
	public static boolean includes(AttemptEnded ended) {
		AttemptOutcome outcome = ended.outcome();
		boolean ran = !ended.duration().isZero();
		return outcome == AttemptOutcome.RETRIED
				|| (ran && (outcome == AttemptOutcome.FAILED || outcome == AttemptOutcome.SUPERSEDED));
	}

}
