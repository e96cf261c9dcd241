package dev.workhorse.model;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import dev.workhorse.operations.KeyLimit;
import dev.workhorse.operations.KeyLimits;

/**
 * The limits that single concurrency keys have of their own. Each claim must obey them at
 * once, but after a queue's first limit and first rate, jobs may wait for a poll.
 */
final class OwnLimits {

	/** Includes the overrides that have ended, since they may still be stored. */
	private final Map<Layer, Term> terms = new LinkedHashMap<>();

	private final World world;

	private boolean needsPoll;

	OwnLimits(World world) {
		this.world = world;
	}

	static List<Move> moves() {
		return List.of(Move.sometimes(3, (draw) -> new Put(layer(draw, false), Limit.draw(draw), 0)),
				Move.sometimes(3, (draw) -> new Put(layer(draw, true), Limit.draw(draw), draw.upTo(4) - 1)),
				Move.sometimes(1, (draw) -> new Put(layer(draw, draw.oneIn(2)), Limit.NONE, 0)),
				Move.always(2, (draw) -> new Put(draw.limitedLayer(), Limit.NONE, 0)));
	}

	private static Layer layer(Draw draw, boolean override) {
		return new Layer(draw.queue(), (draw.oneIn(6)) ? "y" : "x", override);
	}

	List<Layer> layers() {
		return List.copyOf(this.terms.keySet());
	}

	/** The limits of a job's key: its override, else what was set, else its queue's. */
	Limit inForce(Options options) {
		QueueKind kind = this.world.queues.get(options.queue());
		Limit limit = own(options).or(new Limit(kind.perKey(), kind.ratePerKey(), kind.minutes()));
		return (kind.ordered()) ? new Limit(1, 0, 0).or(limit) : limit;
	}

	/** What was set for a job's key, if its rate applies beside that of an override. */
	Limit secondRate(Options options) {
		Limit plan = (options.group() != null) ? limit(new Layer(options.queue(), options.group(), false)) : Limit.NONE;
		return (plan.minutes() != own(options).minutes()) ? plan : Limit.NONE;
	}

	Limit own(Options options) {
		if (options.group() == null) {
			return Limit.NONE;
		}
		return limit(new Layer(options.queue(), options.group(), true))
			.or(limit(new Layer(options.queue(), options.group(), false)));
	}

	private Limit limit(Layer layer) {
		Term term = this.terms.get(layer);
		return (term != null && term.until() > this.world.now) ? term.limit() : Limit.NONE;
	}

	boolean exist(String queue) {
		return any(queue, (limit) -> !limit.equals(Limit.NONE));
	}

	boolean haveRate(String queue) {
		return any(queue, (limit) -> limit.starts() > 0);
	}

	private boolean any(String queue, Predicate<Limit> condition) {
		return this.terms.keySet()
			.stream()
			.anyMatch((layer) -> layer.queue().equals(queue) && condition.test(limit(layer)));
	}

	/** A node lets keys take turns until a poll finds that none has limits any more. */
	boolean mayBeExpected(String queue) {
		return this.world.nodes.stream().anyMatch((node) -> node.queuesWithOwnLimits.contains(queue));
	}

	void onPoll(Node node) {
		node.queuesWithOwnLimits = this.terms.keySet().stream().map(Layer::queue).collect(Collectors.toSet());
	}

	/** A node has started, or has been told its limits without a poll. */
	void onForgotten() {
		this.needsPoll |= !this.terms.isEmpty();
	}

	void pollIfNeeded() {
		if (this.needsPoll) {
			this.needsPoll = false;
			for (int node = 0; node < World.NODES; node++) {
				this.world.run(new Cluster.Poll(node));
			}
		}
	}

	private void put(Layer layer, Term term) {
		boolean existed = exist(layer.queue());
		boolean hadRate = haveRate(layer.queue());
		if (term.limit().equals(Limit.NONE)) {
			this.terms.remove(layer);
		}
		else {
			this.terms.put(layer, term);
		}
		this.needsPoll |= (!existed && exist(layer.queue())) || (!hadRate && haveRate(layer.queue()));
	}

	private void checkList() {
		Set<List<Object>> expected = new HashSet<>();
		this.terms.forEach((layer, term) -> {
			if (term.until() > this.world.now) {
				expected.add(List.of(layer, term.limit().toKeyLimit()));
			}
		});
		Set<List<Object>> listed = this.world.api()
			.jobs()
			.keyLimits()
			.stream()
			.map((entry) -> List.<Object>of(new Layer(entry.queue(), entry.concurrencyKey(), entry.isOverride()),
					entry.limit()))
			.collect(Collectors.toSet());
		Violation.expect(expected, listed, "listed limits of keys", this.terms);
	}

	/** What was set for a key, or its override. */
	record Layer(String queue, String key, boolean override) {
	}

	/** Zero means no limit; the starts are per {@code minutes}. */
	record Limit(int concurrency, int starts, int minutes) {

		static final Limit NONE = new Limit(0, 0, 0);

		static Limit draw(Draw draw) {
			if (draw.oneIn(2)) {
				return new Limit(draw.upTo(3), 0, 0);
			}
			return new Limit(draw.upTo(3) - 1, draw.upTo(3), 1 + draw.upTo(3));
		}

		Limit or(Limit fallback) {
			Limit rated = (this.starts > 0) ? this : fallback;
			return new Limit((this.concurrency > 0) ? this.concurrency : fallback.concurrency, rated.starts,
					rated.minutes);
		}

		KeyLimit toKeyLimit() {
			KeyLimit limit = KeyLimit.none();
			limit = (this.concurrency > 0) ? limit.withConcurrency(this.concurrency) : limit;
			return (this.starts > 0) ? limit.withRate(this.starts, Duration.ofMinutes(this.minutes)) : limit;
		}

	}

	private record Term(Limit limit, long until) {
	}

	/** Set or override a key's limits. An override ends unless its minutes are zero. */
	record Put(Layer layer, Limit limit, int minutes) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Term term = new Term(this.limit, (this.minutes > 0) ? world.now + Time.minutes(this.minutes) : Time.NEVER);
			boolean changed = store(world.api().jobs().keyLimits(), term).isChanged();
			return () -> {
				OwnLimits model = world.ownLimits;
				boolean removes = this.limit.equals(Limit.NONE);
				boolean differs = (removes) ? !model.limit(this.layer).equals(Limit.NONE)
						: !term.equals(model.terms.get(this.layer));
				Violation.expect(differs, changed, "answer to the change of a key's limits", this);
				model.put(this.layer, term);
				model.checkList();
				if (changed) {
					world.reached(((this.layer.override()) ? "override of a key " : "limit of a key ")
							+ ((removes) ? "removed" : "stored"));
				}
			};
		}

		private KeyLimits.Result store(KeyLimits limits, Term term) {
			String queue = this.layer.queue();
			String key = this.layer.key();
			KeyLimit limit = this.limit.toKeyLimit();
			if (!this.layer.override()) {
				return limits.set(queue, key, limit, World.AUDIT);
			}
			return (this.minutes > 0) ? limits.override(queue, key, limit, Time.instant(term.until()), World.AUDIT)
					: limits.override(queue, key, limit, World.AUDIT);
		}

	}

}
