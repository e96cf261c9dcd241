package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

import dev.workhorse.internal.loop.NodeClock;
import org.jspecify.annotations.Nullable;

/**
 * Claims jobs for free handler threads from a queue with limits, and avoids the costly
 * statement of {@link LimitedClaims} where a cheaper one gives the same result:
 * <ul>
 * <li>The end of a job causes a claim that usually finds nothing. So unless the node was
 * notified of a ready job, a claim first checks whether the queue has any ready job. That
 * pre-check loses no wake-up: a claim can take only jobs that its snapshot shows as
 * ready, and a job that becomes ready later wakes the dispatcher again in either case.
 * <li>Among several nodes, the pre-check often finds a new job that the node which
 * enqueued it is about to claim. If the only limit is the concurrency per key, and the
 * previous claim took every job that could start, the end of a job helps only the jobs of
 * its own key. The pre-check then ignores the other jobs, but only for
 * {@link #MAX_WAIT_FOR_OTHER_NODES}.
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

	/**
	 * How long the pre-check may ignore the ready jobs of other keys. The wait is limited
	 * because no node may know of those jobs, for example if a notification was lost.
	 */
	private static final Duration MAX_WAIT_FOR_OTHER_NODES = Duration.ofMillis(100);

	private final PostgresClaims claims;

	private final QueueSettings settings;

	private final LimitedClaims limitedClaims;

	private final ShortcutBackOff emptyQueueCheckBackOff = new ShortcutBackOff();

	private final ShortcutBackOff fewJobsClaimBackOff = new ShortcutBackOff();

	/**
	 * Whether this node was notified of a ready job since the last claim began. A wrong
	 * value delays a job by at most {@link #MAX_WAIT_FOR_OTHER_NODES}.
	 */
	private volatile boolean notifiedOfReadyJob = true;

	/**
	 * The job types of the previous claim if that claim left no job that could start,
	 * apart from jobs that the pre-check ignored. Otherwise the collection is empty.
	 */
	private Collection<String> typesWithoutStartableJob = Set.of();

	/**
	 * The {@link NodeClock} time at which the pre-check stops ignoring the ready jobs of
	 * other keys, or {@code null} if the previous claim ignored no job.
	 */
	private @Nullable Long ignoresOtherKeysUntil;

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
		boolean onlyFreedKeysCanStart = this.settings.limitsOnlyConcurrencyPerKey()
				&& this.typesWithoutStartableJob.containsAll(request.types());
		this.typesWithoutStartableJob = Set.of();
		long ignoreUntil = (this.ignoresOtherKeysUntil != null) ? this.ignoresOtherKeysUntil
				: NodeClock.nanos() + MAX_WAIT_FOR_OTHER_NODES.toNanos();
		this.ignoresOtherKeysUntil = null;
		if (!this.limitedClaims.allowsShortcuts()) {
			return Optional.empty();
		}
		Optional<SlotClaim> claim = (announced) ? Optional.empty() : attempt(this.emptyQueueCheckBackOff,
				(freedKeys) -> claimNothingUnlessReady(request.queue(), freedKeys, onlyFreedKeysCanStart, ignoreUntil));
		if (claim.isEmpty() && this.settings.limitsOnlyConcurrencyPerKey()) {
			claim = attempt(this.fewJobsClaimBackOff, (freedKeys) -> claimFewJobs(request));
		}
		if (claim.isPresent() && (this.ignoresOtherKeysUntil != null || tookAllStartableJobs(claim.get(), request))) {
			this.typesWithoutStartableJob = request.types();
		}
		return claim;
	}

	/**
	 * Try a shortcut unless it is suspended. It receives the concurrency keys whose jobs
	 * have just ended. If it fails, the next statement gets those keys instead.
	 */
	private Optional<SlotClaim> attempt(ShortcutBackOff backOff, Function<Set<String>, Optional<SlotClaim>> shortcut) {
		return backOff.attempt(() -> {
			Set<String> freedKeys = this.limitedClaims.takeFreedKeys();
			Optional<SlotClaim> claim = shortcut.apply(freedKeys);
			if (claim.isEmpty()) {
				freedKeys.forEach(this.limitedClaims::onKeyFreed);
			}
			return claim;
		});
	}

	private static boolean tookAllStartableJobs(SlotClaim claim, ClaimRequest request) {
		return claim.jobs().size() < request.maxJobs() && claim.untilNext().equals(SlotClaim.UNTIL_WOKEN);
	}

	/**
	 * Run the pre-check.
	 * @param ignoreUntil the {@link NodeClock} time until which the ready jobs of other
	 * keys may be ignored
	 * @return empty if a claim is needed
	 */
	private Optional<SlotClaim> claimNothingUnlessReady(String queue, Set<String> freedKeys,
			boolean onlyFreedKeysCanStart, long ignoreUntil) {
		List<Optional<String>> readyKeys = this.claims.findKeysOfReadyJobs(queue);
		if (readyKeys.isEmpty()) {
			return Optional.of(SlotClaim.NOTHING);
		}
		boolean causedByEndOfJob = !freedKeys.isEmpty();
		boolean sawAllReadyJobs = readyKeys.size() <= MAX_FEW_JOBS;
		boolean onlyOtherKeysAreReady = sawAllReadyJobs
				&& readyKeys.stream().flatMap(Optional::stream).noneMatch(freedKeys::contains);
		long nanosLeft = ignoreUntil - NodeClock.nanos();
		if (causedByEndOfJob && onlyFreedKeysCanStart && onlyOtherKeysAreReady && nanosLeft > 0) {
			this.ignoresOtherKeysUntil = ignoreUntil;
			return Optional.of(new SlotClaim(List.of(), Duration.ofNanos(nanosLeft)));
		}
		return Optional.empty();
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
