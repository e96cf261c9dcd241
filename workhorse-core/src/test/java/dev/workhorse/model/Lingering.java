package dev.workhorse.model;

import java.util.List;

import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.OperatorJobs;

/** An operator finds a handler that has outlasted its attempt, and frees its place. */
final class Lingering {

	static List<Move> moves() {
		return List.of(Move.sometimes(3, (draw) -> new FreePlace(draw.handler(Lingering::lingers))));
	}

	private static boolean lingers(Claim claim) {
		return claim.countsForLimits() && !claim.hasLease();
	}

	record FreePlace(String handler) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Claim claim = world.handler(this.handler);
			Step.assume(lingers(claim));
			OperatorJobs jobs = Internals.of(world.api()).jobs();
			boolean listed = jobs.lingeringHandlers().stream().anyMatch((each) -> each.jobId().equals(claim.job.id));
			boolean freed = jobs.releaseLingeringHandlers(claim.job.id, World.AUDIT);
			return () -> {
				Violation.require(listed && freed, "A lingering handler is listed and can be freed", claim);
				world.claims((each) -> each.job == claim.job && !each.hasLease()).forEach((each) -> each.freed = true);
				world.reached("place freed");
			};
		}

	}

}
