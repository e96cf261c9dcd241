package dev.workhorse.internal.worker.claim;

import java.util.Objects;

/**
 * Shows tests of other packages how a claimer goes through the keys of a limited queue.
 */
public final class KeyRounds {

	/** How many full keys one claim looks at. */
	public static final int KEYS_PER_CLAIM = PostgresClaims.MAX_SKIPPED_KEYS;

	private KeyRounds() {
	}

	public static boolean isWithinRound(JobClaimer claimer) {
		LimitedClaims limited = claimer.limitedClaims();
		return limited != null && limited.isKeyPassIncomplete();
	}

	/** Whether the claimer has been told of a ready job since the last call. */
	public static boolean takeNeedForAnotherPass(JobClaimer claimer) {
		return Objects.requireNonNull(claimer.limitedClaims()).takeNeedForAnotherPass();
	}

}
