package dev.workhorse.internal.worker.claim;

import java.util.Optional;
import java.util.function.Supplier;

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

	/**
	 * Run the shortcut, unless it is suspended.
	 * @param shortcut returns an empty result if it fails
	 * @return empty if the shortcut is suspended or has failed
	 */
	Optional<SlotClaim> attempt(Supplier<Optional<SlotClaim>> shortcut) {
		if (this.suspendedClaims > 0) {
			return Optional.empty();
		}
		Optional<SlotClaim> claim = shortcut.get();
		if (claim.isPresent()) {
			this.nextSuspension = 0;
		}
		else {
			this.suspendedClaims = this.nextSuspension;
			this.nextSuspension = Math.min(MAX_SUSPENDED_CLAIMS, Math.max(1, 2 * this.nextSuspension));
		}
		return claim;
	}

	void onJobsClaimed() {
		this.suspendedClaims = Math.max(0, this.suspendedClaims - 1);
	}

}
