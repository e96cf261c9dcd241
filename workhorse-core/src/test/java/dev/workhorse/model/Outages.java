package dev.workhorse.model;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import dev.workhorse.handler.RetryLaterException;

/**
 * Postponements, pauses and the breaker. The model reads from the store whether a breaker
 * is open, and judges each change of that.
 */
final class Outages {

	/** How many failures in a row open a breaker on the nodes that have one. */
	static final int THRESHOLD = 2;

	/** When the pauses of operators and handlers end, by queue. */
	private final Map<String, Long> ends = new HashMap<>();

	private final Set<String> byOperator = new HashSet<>();

	private final Set<String> open = new HashSet<>();

	private final Map<String, Claim> lastProbes = new HashMap<>();

	private final World world;

	Outages(World world) {
		this.world = world;
	}

	static List<Move> moves() {
		return List.of(
				Move.sometimes(8,
						(draw) -> new Postpone(draw.handler((claim) -> true), draw.upTo(3) - 1, draw.oneIn(4),
								!draw.oneIn(5))),
				Move.sometimes(1, (draw) -> new PauseUntil(draw.queue(), draw.upTo(3))),
				Move.always(5, (draw) -> new OpenBreaker(draw.node(), draw.queue())),
				Move.always(20, (draw) -> new Probe(draw.node(), draw.queue(), draw.oneIn(2))),
				Move.always(20, (draw) -> new Handlers.Handle(draw.handler((claim) -> claim.probe),
						Handlers.Action.THROW, true, draw.options())));
	}

	/**
	 * An operator's word replaces any end.
	 * @return whether that changes the pause
	 */
	boolean pause(String queue, long until) {
		this.world.paused.add(queue);
		boolean moved = !Objects.equals(this.ends.put(queue, until), until);
		return this.byOperator.add(queue) || moved;
	}

	/**
	 * Forget a pause.
	 * @return whether it had not ended
	 */
	boolean resume(String queue) {
		boolean held = holds(queue);
		this.world.paused.remove(queue);
		this.ends.remove(queue);
		this.byOperator.remove(queue);
		this.open.remove(queue);
		return held;
	}

	private boolean holds(String queue) {
		return this.open.contains(queue) || this.ends.getOrDefault(queue, 0L) > this.world.now;
	}

	/** A poll lifts the pauses that have ended. */
	void onPoll() {
		for (String queue : List.copyOf(this.world.paused)) {
			if (!holds(queue)) {
				resume(queue);
				this.world.reached("pause ends by itself");
			}
		}
		Violation.expect(this.world.paused, this.world.store.pausedQueues(), "paused queues after a poll", this.ends);
	}

	/** Judge the breaker after a handler has returned. */
	void onReturn(Claim claim) {
		String queue = claim.options.queue();
		if (this.open.contains(queue) && !claim.handler.isRunning()) {
			boolean closed = this.world.store.nextProbe(queue) == null;
			boolean didWork = claim.result == Claim.Result.SUCCEEDED
					|| (claim.result == Claim.Result.SUSPENDED && claim.storedValue);
			boolean succeeded = claim.probe && didWork && claim.job.failureOf == null;
			// a transactional handler that has lost its lease cannot succeed
			boolean certain = claim.hasLease() || claim.job.program != Program.TRANSACTIONAL;
			Violation.require(closed == succeeded || (succeeded && !certain),
					"Only a probe's success closes a breaker, and always", claim);
			if (closed) {
				this.open.remove(queue);
				this.world.reached("breaker closes");
			}
		}
	}

	/**
	 * End a handler with a request that uses no attempt.
	 * @return whether the request may pause, because the attempt had not ended yet
	 */
	static boolean postpone(Claim claim, RetryLaterException request) {
		// until its node learns of an abort, a handler may still pause
		boolean abandoned = claim.job.aborted && !claim.hasLease() && claim.held.hasEnded();
		claim.handler.fail(request);
		if (claim.result != null) {
			return false;
		}
		claim.end(Claim.Result.FAILED);
		claim.delay = Time.minutes((int) request.delay().toMinutes());
		claim.postpones = true;
		claim.postponement = claim.delay;
		return !abandoned;
	}

	record Postpone(String handler, int minutes, boolean pausing, boolean recordAtOnce) implements Step {

		@Override
		public void run(World world) {
			Claim claim = world.handler(this.handler);
			Duration delay = Duration.ofMinutes(this.minutes);
			RetryLaterException request = (this.pausing) ? RetryLaterException.pausingQueue("503", delay)
					: RetryLaterException.withoutAttempt("429", delay);
			if (postpone(claim, request) && !claim.job.erased) {
				extend(world, claim.options.queue(), world.now + claim.delay);
			}
			if (this.recordAtOnce) {
				Results.record(world, claim.node);
			}
		}

		private void extend(World world, String queue, long until) {
			if (this.pausing && this.minutes > 0 && until > world.outages.ends.getOrDefault(queue, 0L)) {
				world.paused.add(queue);
				world.outages.ends.put(queue, until);
				world.outages.byOperator.remove(queue);
				world.reached("handler pauses its queue");
			}
		}

	}

	record PauseUntil(String queue, int minutes) implements Step.Call {

		@Override
		public Runnable send(World world) {
			long until = world.now + Time.minutes(this.minutes);
			boolean changed = world.api().jobs().pause(this.queue, Time.instant(until), World.AUDIT);
			return () -> Violation.expect(world.outages.pause(this.queue, until), changed, "answer of pause",
					this.queue);
		}

	}

	/** A dispatcher stores that its node has seen enough failures, if it has. */
	record OpenBreaker(int node, String queue) implements Step {

		@Override
		public void run(World world) {
			Node node = world.nodes.get(this.node);
			Step.assume(node.failures > 0);
			node.worker.storeOpening(this.queue);
			if (world.store.nextProbe(this.queue) != null && world.outages.open.add(this.queue)) {
				Violation.require(node.failures >= THRESHOLD, "A breaker opens only after enough failures", this.queue);
				world.paused.add(this.queue);
				world.outages.lastProbes.remove(this.queue);
				world.reached("breaker opens");
			}
		}

	}

	record Probe(int node, String queue, boolean afterWaiting) implements Step {

		private static final int HANGING_MINUTES = 5;

		@Override
		public void run(World world) {
			Node node = world.nodes.get(this.node);
			Step.assume(world.outages.open.contains(this.queue) && world
				.claims((claim) -> claim.node == node && claim.options.queue().equals(this.queue)
						&& claim.handler.isRunning())
				.size() < QueueKind.SLOTS);
			if (this.afterWaiting) {
				new Cluster.Advance(1).run(world);
			}
			boolean mayProbe = world.outages.ends.getOrDefault(this.queue, 0L) <= world.now
					&& Objects.requireNonNull(world.store.nextProbe(this.queue)) <= world.now;
			for (Claim claim : Claims.register(world, node, node.worker.probe(this.queue))) {
				Violation.require(mayProbe, "A probe waits for its time, and for any other pause", claim);
				Claim last = world.outages.lastProbes.put(this.queue, claim);
				Violation.require(
						last == null || !last.hasLease() || last.claimedAt + Time.minutes(HANGING_MINUTES) <= world.now,
						"One job probes at a time", claim, last);
				if (claim.job.program == Program.BATCH) {
					Batches.run(world, node, List.of(claim));
				}
				else {
					Claims.begin(world, claim, claim.held::run);
				}
				world.outages.onReturn(claim);
			}
		}

	}

}
