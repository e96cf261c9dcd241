package dev.workhorse.model;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rules on how many handlers may run and start. A limit must count every running
 * handler. It may also count a claim until the node has reported its end.
 */
final class Limits {

	/** A start may count for this many microseconds after its period. */
	private static final long RATE_MARGIN = 500_000 + Time.TICK;

	private final World world;

	/** The handlers that have started since the rates last changed. */
	private final List<Claim> starts = new ArrayList<>();

	/** The claims that may have used up a rate. */
	private final List<Claim> charged = new ArrayList<>();

	/** The starts that an erasure has removed from the rates of their keys. */
	private final List<Claim> erased = new ArrayList<>();

	Limits(World world) {
		this.world = world;
	}

	void onStart(Claim claim) {
		this.starts.add(claim);
		this.charged.add(claim);
		Options options = claim.options;
		QueueKind kind = this.world.queues.get(options.queue());
		List<Claim> running = this.world.claims(Claim::countsForLimits);
		check("total concurrency", kind.total(), inQueue(running, options.queue()));
		check("rate", kind.rate(), inQueue(recent(this.starts, kind.minutes(), 0), options.queue()));
		checkKey(claim, inGroup(running, options));
		if (this.world.keys.isExclusive(claim.job)) {
			check("one handler per latest key", 1,
					running.stream().filter((other) -> other.job.sharesKeyWith(claim.job)).toList());
		}
		check("one handler per schedule", 1,
				running.stream().filter((other) -> other.job.sharesScheduleWith(claim.job)).toList());
	}

	/**
	 * A claim obeys the limits of its own time, so the latest one decides how many may
	 * run. A rate must count an earlier start only while the rate of that start would.
	 */
	private void checkKey(Claim claim, List<Claim> running) {
		OwnLimits.Limit own = this.world.ownLimits.own(claim.options);
		Claim latest = running.stream().max(Comparator.comparingLong((each) -> each.claimedAt)).orElse(claim);
		check((own.concurrency() > 0) ? "concurrency of one key" : "concurrency per key", latest.keyLimit.concurrency(),
				running);
		checkRate((own.starts() > 0) ? "rate of one key" : "rate per key", claim.keyLimit, claim.options);
		checkRate("rate of one key", claim.secondRate, claim.options);
	}

	private void checkRate(String name, OwnLimits.Limit rate, Options options) {
		List<Claim> counted = inGroup(recent(this.starts, rate.minutes(), 0), options).stream()
			.filter((start) -> start.keyLimit.starts() > 0
					&& isRecent(start, Math.max(start.keyLimit.minutes(), start.secondRate.minutes()), 0))
			.filter((start) -> !this.erased.contains(start))
			.toList();
		check(name, rate.starts(), counted);
	}

	private void check(String name, int limit, List<Claim> counted) {
		Violation.require(limit == 0 || counted.size() <= limit, "The limit holds: " + name, counted);
		if (isReached(limit, counted)) {
			this.world.reached("limit reached: " + name);
		}
	}

	void onRefusal(Claim claim) {
		this.charged.add(claim);
	}

	/** The rate of an erased job's key starts over, unless a live job has the key. */
	void onErasure(Job job) {
		if (this.world.jobs((other) -> other.isLive() && other.options.sharesGroupWith(job.options)).isEmpty()) {
			this.erased.addAll(inGroup(this.starts, job.options));
		}
	}

	void onRateChange() {
		this.starts.clear();
	}

	boolean isRateUsedUp(String queue) {
		QueueKind kind = this.world.queues.get(queue);
		return isReached(kind.rate(), inQueue(recent(this.starts, kind.minutes(), 0), queue));
	}

	boolean mayBeFull(String queue) {
		QueueKind kind = this.world.queues.get(queue);
		return isReached(kind.total(), inQueue(mayCount(), queue))
				|| isReached(kind.rate(), inQueue(recent(this.charged, kind.minutes(), RATE_MARGIN), queue));
	}

	/** Whether the job's group, key or schedule may be a reason not to claim it. */
	boolean mayHoldBack(Job job) {
		OwnLimits.Limit limit = this.world.ownLimits.inForce(job.options);
		return isReached(limit.concurrency(), inGroup(mayCount(), job.options)) || mayBeUsedUp(limit, job.options)
				|| mayBeUsedUp(this.world.ownLimits.secondRate(job.options), job.options) || mayWaitForHandler(job);
	}

	private boolean mayBeUsedUp(OwnLimits.Limit rate, Options options) {
		List<Claim> chargedOrClaimed = Stream
			.concat(recent(this.charged, rate.minutes(), RATE_MARGIN).stream(),
					this.world.claims(Claim::awaitsSlot).stream())
			.toList();
		return isReached(rate.starts(), inGroup(chargedOrClaimed, options));
	}

	private boolean mayWaitForHandler(Job job) {
		if (job.isRecoveredOccurrence() || followsRecoveredOccurrence(job)) {
			return true;
		}
		return mayCount().stream()
			.anyMatch((claim) -> claim.job == job || claim.job.sharesKeyWith(job) || claim.job.sharesScheduleWith(job));
	}

	/** Such an occurrence is held with the recovered one, until a poll releases it. */
	private boolean followsRecoveredOccurrence(Job job) {
		return job.claims == 0 && !this.world.jobs((other) -> other.recovered && other.sharesScheduleWith(job)
				&& other.options.sharesGroupWith(job.options) && (other.isLive() || other.finishedAt > job.acceptedAt))
			.isEmpty();
	}

	private List<Claim> mayCount() {
		return this.world.claims((claim) -> !claim.freed);
	}

	private List<Claim> recent(List<Claim> claims, int minutes, long margin) {
		return claims.stream().filter((claim) -> isRecent(claim, minutes, margin)).toList();
	}

	private boolean isRecent(Claim claim, int minutes, long margin) {
		return claim.claimedAt + margin > this.world.now - Time.minutes(minutes);
	}

	private static boolean isReached(int limit, List<Claim> counted) {
		return limit > 0 && counted.size() >= limit;
	}

	private static List<Claim> inQueue(List<Claim> claims, String queue) {
		return claims.stream().filter((claim) -> claim.options.queue().equals(queue)).toList();
	}

	private static List<Claim> inGroup(List<Claim> claims, Options options) {
		return claims.stream().filter((claim) -> claim.options.sharesGroupWith(options)).toList();
	}

}
