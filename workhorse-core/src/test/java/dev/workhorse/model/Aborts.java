package dev.workhorse.model;

import java.util.List;

import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;

/** An operator takes a job from its handler, which keeps running. */
final class Aborts {

	static List<Move> moves() {
		return List.of(Move.sometimes(4, (draw) -> new Abort(draw.handler(Aborts::isAbortable))));
	}

	// The model does not follow a handler whose session is ended.
	private static boolean isAbortable(Claim claim) {
		return claim.hasLease() && !claim.awaitsHeartbeat && claim.job.program != Program.TRANSACTIONAL;
	}

	record Abort(String handler) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Claim claim = world.handler(this.handler);
			Step.assume(isAbortable(claim));
			Jobs jobs = world.api().jobs();
			JobSearch search = JobSearch.all().among(List.of(claim.job.id));
			long aborted = jobs.completeBulk(jobs.prepareBulk(BulkAction.abort(), search).id(), World.AUDIT).applied();
			return () -> {
				Violation.expect(1L, aborted, "number of aborted attempts", claim);
				claim.job.aborted = true;
				Results.putBack(world, claim.job);
				world.reached("attempt aborted, job " + claim.job.state);
			};
		}

	}

}
