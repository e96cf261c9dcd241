package dev.workhorse.internal.worker.claim;

/**
 * Suspends a {@linkplain LimitedClaimShortcuts shortcut} that keeps failing, because each
 * failure costs a statement in addition to the claim. The suspension doubles with each
 * failure in a row. It is counted in claims that take jobs instead of in time, so an idle
 * node does not retry. Used by the dispatcher's thread only.
 */
final class ShortcutBackOff {

	/** The longest suspension, in claims that take jobs. */
	static final int MAX_SUSPENDED_CLAIMS = 64;

	private int suspendedClaims;

	/** The first failure suspends nothing, because it may be a coincidence. */
	private int nextSuspension;

	boolean isSuspended() {
		return this.suspendedClaims > 0;
	}

	void onSuccess() {
		this.nextSuspension = 0;
	}

	void onFailure() {
		this.suspendedClaims = this.nextSuspension;
		this.nextSuspension = Math.min(MAX_SUSPENDED_CLAIMS, Math.max(1, 2 * this.nextSuspension));
	}

	void onJobsClaimed() {
		this.suspendedClaims = Math.max(0, this.suspendedClaims - 1);
	}

}
