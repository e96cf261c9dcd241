package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.util.Optional;

/**
 * Claims jobs for free handler threads from a queue with limits, and avoids the costly
 * statement of {@link LimitedClaims} where a cheaper one gives the same result:
 * <ul>
 * <li>The end of a job causes a claim that usually finds nothing. So unless the node was
 * notified of a ready job, a claim first checks whether the queue has any ready job. That
 * pre-check loses no wake-up: a claim can take only jobs that its snapshot shows as
 * ready, and a job that becomes ready later wakes the dispatcher again in either case.
 * <li>If the only limit is the concurrency per key, and all ready jobs fit into the
 * claim, {@code claim-few-jobs.sql} takes every job that can start. No key has to wait
 * for another then, so the round robin stays where it is.
 * </ul>
 */
final class LimitedClaimShortcuts {

	/**
	 * The max number of ready jobs for {@code claim-few-jobs.sql}. It runs a query for
	 * each job, so with many jobs the round robin is cheaper.
	 */
	static final int MAX_FEW_JOBS = 8;

	private final PostgresClaims claims;

	private final QueueSettings settings;

	private final LimitedClaims limitedClaims;

	private final ShortcutBackOff emptyQueueCheckBackOff = new ShortcutBackOff();

	private final ShortcutBackOff fewJobsClaimBackOff = new ShortcutBackOff();

	/**
	 * Whether this node was notified of a ready job since the last claim began. The flag
	 * only chooses the cheaper statement, so a wrong value delays no job.
	 */
	private volatile boolean notifiedOfReadyJob = true;

	LimitedClaimShortcuts(PostgresClaims claims, QueueSettings settings, LimitedClaims limitedClaims) {
		this.claims = claims;
		this.settings = settings;
		this.limitedClaims = limitedClaims;
	}

	void onJobReady() {
		this.notifiedOfReadyJob = true;
		this.limitedClaims.onJobReady();
	}

	SlotClaim claim(ClaimRequest request) {
		SlotClaim claim = tryShortcuts(request).orElseGet(() -> this.limitedClaims.claim(request));
		if (!claim.jobs().isEmpty()) {
			this.emptyQueueCheckBackOff.onJobsClaimed();
			this.fewJobsClaimBackOff.onJobsClaimed();
		}
		return claim;
	}

	private Optional<SlotClaim> tryShortcuts(ClaimRequest request) {
		boolean announced = this.notifiedOfReadyJob;
		this.notifiedOfReadyJob = false;
		if (!this.limitedClaims.allowsShortcuts()) {
			return Optional.empty();
		}
		Optional<SlotClaim> claim = (announced) ? Optional.empty()
				: this.emptyQueueCheckBackOff.attempt(() -> claimNothingIfEmpty(request.queue()));
		if (claim.isEmpty() && this.settings.limitsOnlyConcurrencyPerKey()) {
			claim = this.fewJobsClaimBackOff.attempt(() -> claimFewJobs(request));
		}
		if (claim.isPresent()) {
			this.limitedClaims.forgetFreedKeys();
		}
		return claim;
	}

	private Optional<SlotClaim> claimNothingIfEmpty(String queue) {
		return (this.claims.hasReadyJob(queue)) ? Optional.empty() : Optional.of(SlotClaim.NOTHING);
	}

	private Optional<SlotClaim> claimFewJobs(ClaimRequest request) {
		return this.claims.claimFewJobs(request.withMaxJobs(Math.min(request.maxJobs(), MAX_FEW_JOBS)), this.settings)
			.map((claim) -> {
				Duration untilNext = (claim.skippedBusyKey()) ? LimitedClaims.PAUSE_BETWEEN_CLAIMS
						: SlotClaim.UNTIL_WOKEN;
				return new SlotClaim(claim.jobs(), untilNext);
			});
	}

}
