package dev.workhorse.model;

import java.time.Duration;
import java.util.List;

import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.QueueLimits;

/** Operators override and reset the limits of a queue while its handlers run. */
final class Overrides {

	static List<Move> moves() {
		return List.of(
				Move.sometimes(1, (draw) -> new Change(draw.queue(), draw.upTo(3), draw.oneIn(3) ? draw.upTo(3) : 0)),
				Move.sometimes(1, (draw) -> new Reset(draw.queue())));
	}

	// The model has no dispatchers, which would release the jobs that have not begun.
	private static void assumeAllBegun(World world, String queue) {
		Step.assume(world.claims((claim) -> claim.awaitsSlot() && claim.options.queue().equals(queue)).isEmpty());
	}

	private static void apply(World world, String queue, QueueKind kind) {
		world.queues.put(queue, kind);
		world.limits.onRateChange();
		world.ownLimits.onForgotten();
		world.nodes.forEach((node) -> node.worker.readOverride(queue, Internals.of(world.api()).jobs()));
	}

	record Change(String queue, int total, int rate) implements Step {
		@Override
		public void run(World world) {
			assumeAllBegun(world, this.queue);
			QueueKind base = world.configured.computeIfAbsent(this.queue, world.queues::get);
			QueueLimits limits = QueueLimits.none().withTotalConcurrency(this.total);
			if (this.rate > 0) {
				limits = limits.withRate(this.rate, Duration.ofMinutes(base.minutes()));
			}
			world.api().jobs().overrideLimits(this.queue, limits, World.AUDIT);
			apply(world, this.queue, new QueueKind(base.ordered(), this.total, base.perKey(),
					(this.rate > 0) ? this.rate : base.rate(), base.ratePerKey(), base.minutes()));
			world.reached("limits overridden");
		}
	}

	record Reset(String queue) implements Step {
		@Override
		public void run(World world) {
			Step.assume(world.configured.containsKey(this.queue));
			assumeAllBegun(world, this.queue);
			Violation.require(world.api().jobs().resetLimits(this.queue, World.AUDIT), "An override can be reset",
					this.queue);
			apply(world, this.queue, world.configured.remove(this.queue));
		}
	}

}
