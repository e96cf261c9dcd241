package dev.workhorse.internal.worker.claim;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * Suspends a {@linkplain LimitedClaimShortcuts shortcut}, a cheap SQL statement that is
 * tried before the full claim, if it keeps failing to make the full claim unnecessary.
 * Each such failure costs an extra statement. The suspension doubles with each failure in
 * a row. It is counted in claims that take jobs instead of in time, so an idle node does
 * not retry. Used by the dispatcher's thread only.
 */
final class ShortcutBackOff {

	/**
	 * The max number of claims for which a failing shortcut (a cheaper claim statement)
	 * is skipped. Only claims that take jobs count.
	 */
	static final int MAX_SUSPENDED_CLAIMS = 64;

	private int claimsUntilShortcutRetry;

	/**
	 * For how many claims to skip the shortcut (a cheaper claim statement) after its next
	 * failure. Starts at 0, because a single failure may be a coincidence.
	 */
	private int nextSuspension;

	/**
	 * Try a cheaper statement (shortcut) in place of the full claim, unless it is
	 * suspended because it has kept failing.
	 * @param shortcut returns an empty result if it fails
	 * @return empty if the shortcut is suspended or has failed
	 */
	Optional<SlotClaim> attempt(Supplier<Optional<SlotClaim>> shortcut) {
		if (this.claimsUntilShortcutRetry > 0) {
			return Optional.empty();
		}
		Optional<SlotClaim> claim = shortcut.get();
		if (claim.isPresent()) {
			this.nextSuspension = 0;
		}
		else {
			this.claimsUntilShortcutRetry = this.nextSuspension;
			this.nextSuspension = Math.min(MAX_SUSPENDED_CLAIMS, Math.max(1, 2 * this.nextSuspension));
		}
		return claim;
	}

	void onJobsClaimed() {
		this.claimsUntilShortcutRetry = Math.max(0, this.claimsUntilShortcutRetry - 1);
	}

}
