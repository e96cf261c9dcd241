package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.claim.PostgresClaims.LimitedClaim;
import dev.workhorse.internal.worker.claim.QueueSettings.Rate;
import org.jspecify.annotations.Nullable;

/**
 * Claims from a queue that has limits for all nodes together. Where they hold for each
 * concurrency key, keys take turns: a claim looks at a bounded number of keys that are
 * full, and the next one goes on from there, until all have been looked at. Where most
 * keys have used up their rate, it claims from the {@link OpenKeys} instead.
 */
final class LimitedClaims {

	/** Each key is locked for its claim, and PostgreSQL's lock table is small. */
	private static final int MAX_KEYS = 100;

	private static final int MAX_FREED = 100;

	/** Between claims that find too few jobs, so that many full keys cost little. */
	private static final Duration PAUSE = Duration.ofMillis(5);

	/** A higher rate is reached by several starts at a time. */
	private static final Duration SHORTEST_WAIT = Duration.ofMillis(10);

	private static final Duration TRACKING_BACKOFF = Duration.ofSeconds(1);

	private final PostgresClaims claims;

	private final QueueSettings settings;

	private Turn turn = Turn.FIRST;

	private boolean resumes;

	/** Keys of which a job has ended on this node. They are tried before their turn. */
	private final Set<String> freedKeys = ConcurrentHashMap.newKeySet();

	/** Whether a key that was already looked at may have a job to claim. */
	private volatile boolean outdated;

	/** When a used-up rate that this round has met may allow a start, in nanoseconds. */
	private long rateAllowsAt;

	private boolean ratesAdopted;

	/** How many keys were skipped in a row by claims that met a used-up rate. */
	private int skippedKeys;

	private @Nullable OpenKeys openKeys;

	private long mayTrackAt = NodeClock.nanos();

	LimitedClaims(PostgresClaims claims, QueueSettings settings) {
		this.claims = claims;
		this.settings = settings;
	}

	void onReady() {
		this.outdated = true;
	}

	void onFreed(String key) {
		this.freedKeys.add(key);
	}

	/**
	 * Whether the last claim left keys for the next one.
	 */
	boolean resumes() {
		return this.resumes;
	}

	/**
	 * Whether a job may have become ready since the round began, or since the last call.
	 */
	boolean takeOutdated() {
		boolean was = this.outdated;
		this.outdated = false;
		return was;
	}

	/**
	 * Cap the number of jobs for one claim.
	 */
	int maxJobs(int wanted) {
		return (this.settings.ofKey().exist()) ? Math.min(wanted, MAX_KEYS) : wanted;
	}

	SlotClaim claim(ClaimRequest request) {
		if (this.settings.hasRate() && !this.ratesAdopted) {
			this.claims.adoptRates(request.queue(), this.settings);
			this.ratesAdopted = true;
		}
		OpenKeys open = trackOpenKeys(request);
		return (open != null) ? claimFrom(open, request) : claimInTurns(request);
	}

	private @Nullable OpenKeys trackOpenKeys(ClaimRequest request) {
		Rate rate = this.settings.ofKey().rate();
		if (rate != null && this.skippedKeys >= OpenKeys.MIN_KEYS && NodeClock.nanos() - this.mayTrackAt >= 0) {
			this.skippedKeys = 0;
			this.openKeys = this.claims.openKeys(rate);
		}
		if (this.openKeys != null && !this.openKeys.refresh(request.queue())) {
			this.openKeys = null;
			this.outdated = true;
			this.mayTrackAt = NodeClock.nanos() + TRACKING_BACKOFF.toNanos();
		}
		return this.openKeys;
	}

	private SlotClaim claimFrom(OpenKeys open, ClaimRequest request) {
		this.freedKeys.clear();
		LimitedClaim claim = this.claims.claimWithinLimits(request, this.settings, Turn.NONE, open.keys());
		if (claim.capacity() == 0) {
			return awaitQueue(claim);
		}
		// After starts, the next refresh tells when they expire.
		boolean soon = claim.skippedBusyKey() || !claim.jobs().isEmpty();
		return new SlotClaim(claim.jobs(), (soon) ? PAUSE : atLeast(SHORTEST_WAIT, open.untilNext()));
	}

	private static SlotClaim awaitQueue(LimitedClaim claim) {
		return new SlotClaim(List.of(),
				atLeast(SHORTEST_WAIT, Objects.requireNonNullElse(claim.untilRateAllows(), SlotClaim.UNTIL_WOKEN)));
	}

	private SlotClaim claimInTurns(ClaimRequest request) {
		List<String> freed = this.freedKeys.stream().limit(MAX_FREED).toList();
		if (!this.resumes) {
			this.outdated = false;
			this.rateAllowsAt = NodeClock.nanos() + SlotClaim.UNTIL_WOKEN.toNanos();
		}
		else if (!freed.isEmpty()) {
			// this round may have passed them before
			this.outdated = true;
		}
		// before the claim, so that a key that is freed meanwhile stays
		this.freedKeys.removeAll(freed);
		LimitedClaim claim = this.claims.claimWithinLimits(request, this.settings, this.turn, freed);
		boolean enough = claim.jobs().size() == claim.capacity();
		if (enough || claim.skippedBusyKey()) {
			this.freedKeys.addAll(freed);
		}
		if (claim.capacity() == 0) {
			return awaitQueue(claim);
		}
		if (claim.skippedBusyKey()) {
			this.outdated = true;
		}
		if (claim.untilRateAllows() != null) {
			awaitRate(claim.untilRateAllows());
		}
		if (this.settings.ofKey().rate() != null && !claim.jobs().isEmpty()) {
			// these starts may have used up a rate; the next claim tells for how long
			awaitRate(this.settings.ofKey().rate().interval());
		}
		this.resumes = claim.stoppedEarly();
		boolean onlySkipped = this.resumes && claim.untilRateAllows() != null
				&& claim.jobs().stream().allMatch((job) -> Objects.requireNonNull(job.limited()).key() == null);
		this.skippedKeys = (onlySkipped) ? this.skippedKeys + PostgresClaims.MAX_SKIPPED_KEYS : 0;
		this.turn = (this.resumes) ? claim.stop() : Turn.behind(claim.stop().key());
		// if there are more, the next claim finds out how long they have to wait
		return new SlotClaim(claim.jobs(), (enough) ? Duration.ZERO : (this.resumes || this.outdated) ? PAUSE
				: atLeast(PAUSE, Duration.ofNanos(this.rateAllowsAt - NodeClock.nanos())));
	}

	private void awaitRate(Duration wait) {
		long time = NodeClock.nanos() + wait.toNanos();
		if (time - this.rateAllowsAt < 0) {
			this.rateAllowsAt = time;
		}
	}

	private static Duration atLeast(Duration least, Duration wait) {
		return (wait.compareTo(least) > 0) ? wait : least;
	}

}
