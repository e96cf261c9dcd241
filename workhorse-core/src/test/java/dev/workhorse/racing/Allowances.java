package dev.workhorse.racing;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import dev.workhorse.operations.KeyLimit;
import dev.workhorse.operations.KeyLimits;
import org.jspecify.annotations.Nullable;

/**
 * The committed changes of the limits of single keys. A claim may have seen any of those
 * that overlap it, so it is judged by the highest limits that it can have seen.
 */
final class Allowances {

	/** The period of every rate. */
	static final Duration PERIOD = Duration.ofMillis(100);

	private final Collection<Stored> changes = new ConcurrentLinkedQueue<>();

	/**
	 * Note a change that nobody could see before its start, and everybody after its end.
	 */
	void add(Setting setting, long start, long end) {
		this.changes.add(new Stored(setting, start, end));
	}

	/**
	 * Count what each claim whose handler has run found before it.
	 * @param ofQueues the limits per key of the queues to judge
	 */
	List<Start> judge(List<Placement> placements, List<Run> runs, Map<String, Limit> ofQueues) {
		Map<UUID, List<Placement>> claims = placements.stream()
			.filter(Placement::isClaim)
			.collect(Collectors.groupingBy(Placement::job));
		List<Begun> begun = new ArrayList<>();
		for (Run run : runs) {
			claims.getOrDefault(run.job, List.of())
				.stream()
				.filter((claim) -> claim.at() <= run.start)
				.reduce((earlier, later) -> later)
				.filter((claim) -> claim.key() != null && ofQueues.containsKey(claim.queue()))
				.ifPresent(
						(claim) -> begun.add(new Begun(claim, run.end, highest(claim, ofQueues.get(claim.queue())))));
		}
		return begun.stream().map((each) -> count(each, begun)).toList();
	}

	private static Start count(Begun start, List<Begun> all) {
		Placement claim = start.claim();
		long periodStart = claim.claimedAt() - TimeUnit.MICROSECONDS.convert(PERIOD);
		List<Begun> earlier = all.stream()
			.filter((other) -> other.claim().at() <= claim.at() && other.claim().queue().equals(claim.queue())
					&& Objects.equals(other.claim().key(), claim.key()))
			.toList();
		List<UUID> running = earlier.stream()
			.filter((other) -> other.end() > claim.at())
			.map((other) -> other.claim().job())
			.toList();
		// A start without a rate need not count against a later one.
		List<UUID> recent = earlier.stream()
			.filter((other) -> other.limit().starts() != Limit.ANY && other.claim().claimedAt() > periodStart)
			.map((other) -> other.claim().job())
			.toList();
		return new Start(claim, start.limit(), running, recent);
	}

	private Limit highest(Placement claim, Limit ofQueue) {
		List<Limit> plans = possible(claim, false);
		return possible(claim, true).stream()
			.flatMap((override) -> plans.stream().map((plan) -> override.or(plan).or(ofQueue)))
			.reduce(Limit::max)
			.orElseThrow();
	}

	private List<Limit> possible(Placement claim, boolean override) {
		List<Stored> layer = this.changes.stream()
			.filter((change) -> change.setting().isFor(claim, override) && change.start() < claim.at())
			.toList();
		long lastVisible = layer.stream()
			.filter((change) -> change.end() < claim.transactionStart())
			.mapToLong(Stored::start)
			.max()
			.orElse(0);
		List<Limit> limits = new ArrayList<>((lastVisible == 0) ? List.of(Limit.NONE) : List.of());
		for (Stored change : layer) {
			Instant until = change.setting().until();
			long end = (until != null) ? Time.of(until) : Time.NEVER;
			if (change.end() >= lastVisible && end > claim.transactionStart()) {
				limits.add(change.setting().limit());
			}
			if (change.end() >= lastVisible && end <= claim.at()) {
				limits.add(Limit.NONE);
			}
		}
		return limits;
	}

	/** How many jobs of a key may run, and how many may start in a period. */
	record Limit(int concurrency, int starts) {

		static final int ANY = Integer.MAX_VALUE;

		static final Limit NONE = new Limit(ANY, ANY);

		private Limit or(Limit fallback) {
			return new Limit((this.concurrency != ANY) ? this.concurrency : fallback.concurrency,
					(this.starts != ANY) ? this.starts : fallback.starts);
		}

		private Limit max(Limit other) {
			return new Limit(Math.max(this.concurrency, other.concurrency), Math.max(this.starts, other.starts));
		}

		private KeyLimit toKeyLimit() {
			KeyLimit limit = KeyLimit.none();
			limit = (this.concurrency != ANY) ? limit.withConcurrency(this.concurrency) : limit;
			return (this.starts != ANY) ? limit.withRate(this.starts, PERIOD) : limit;
		}

	}

	/**
	 * The arguments of a call that sets or overrides the limits of a key.
	 *
	 * @param until the end of an override, {@code null} if it has none
	 */
	record Setting(String queue, String key, boolean override, Limit limit, @Nullable Instant until) {

		KeyLimits.Result store(KeyLimits limits) {
			KeyLimit limit = this.limit.toKeyLimit();
			if (!this.override) {
				return limits.set(this.queue, this.key, limit, Caller.AUDIT);
			}
			return (this.until != null) ? limits.override(this.queue, this.key, limit, this.until, Caller.AUDIT)
					: limits.override(this.queue, this.key, limit, Caller.AUDIT);
		}

		private boolean isFor(Placement claim, boolean override) {
			return this.queue.equals(claim.queue()) && this.key.equals(claim.key()) && this.override == override;
		}

	}

	/**
	 * A claim, with the highest limits that it can have seen.
	 *
	 * @param running the jobs of its key that were claimed and not done, including its
	 * own
	 * @param recent the jobs of its key that count against its rate, including its own
	 */
	record Start(Placement claim, Limit limit, List<UUID> running, List<UUID> recent) {
	}

	private record Stored(Setting setting, long start, long end) {
	}

	private record Begun(Placement claim, long end, Limit limit) {
	}

}
