package dev.workhorse.internal.worker.claim;

/**
 * Claims jobs for free handler threads from a queue with limits, and avoids the costly
 * statement of {@link LimitedClaims} where a cheaper one gives the same result. The end
 * of a job causes a claim that usually finds nothing, so a claim for which no job was
 * announced first checks whether the queue has any ready job.
 * <p>
 * That pre-check loses no wake-up. A claim can take only jobs that its snapshot shows as
 * ready, and a job that becomes ready later wakes the dispatcher again in either case.
 */
final class LimitedClaimShortcuts {

	private final PostgresClaims claims;

	private final LimitedClaims limitedClaims;

	private final ShortcutBackOff preCheck = new ShortcutBackOff();

	/**
	 * Whether a job was announced since the last claim began. The flag only chooses the
	 * cheaper statement, so a wrong value delays no job.
	 */
	private volatile boolean jobAnnounced = true;

	LimitedClaimShortcuts(PostgresClaims claims, LimitedClaims limitedClaims) {
		this.claims = claims;
		this.limitedClaims = limitedClaims;
	}

	void onJobReady() {
		this.jobAnnounced = true;
		this.limitedClaims.onJobReady();
	}

	SlotClaim claim(ClaimRequest request) {
		boolean announced = this.jobAnnounced;
		this.jobAnnounced = false;
		SlotClaim claim;
		if (this.limitedClaims.allowsShortcuts() && !announced && preCheckFindsNoJob(request.queue())) {
			this.limitedClaims.forgetFreedKeys();
			claim = SlotClaim.NOTHING;
		}
		else {
			claim = this.limitedClaims.claim(request);
		}
		if (!claim.jobs().isEmpty()) {
			this.preCheck.onJobsClaimed();
		}
		return claim;
	}

	private boolean preCheckFindsNoJob(String queue) {
		if (this.preCheck.isSuspended()) {
			return false;
		}
		if (this.claims.hasReadyJob(queue)) {
			this.preCheck.onFailure();
			return false;
		}
		this.preCheck.onSuccess();
		return true;
	}

}
