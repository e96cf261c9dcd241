package dev.workhorse.model;

import java.util.List;
import java.util.concurrent.CancellationException;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.LeaseLostException;
import org.jspecify.annotations.Nullable;

/**
 * Once its node knows of a cancellation, a handler begins no new step, unless it has seen
 * the cancellation and cleans up.
 */
final class Cancellations {

	private Cancellations() {
	}

	static List<Move> moves() {
		return List.of(Move.sometimes(4, Cancellations::cancelBeforeAStep),
				Move.sometimes(3,
						(draw) -> new Operators.Cancel(draw.job((job) -> job.isLive() && job.question != null), false)),
				Move.always(20, Cancellations::tellNode),
				Move.always(20, (draw) -> new Look(draw.handler((claim) -> isCancelled(claim) && !claim.cleansUp))));
	}

	private static Step cancelBeforeAStep(Draw draw) {
		return new Operators.Cancel(draw.job((job) -> job.claim != null && hasStepsLeft(job.claim)), false);
	}

	private static Step tellNode(Draw draw) {
		draw.handler((claim) -> isCancelled(claim) && !claim.held.isCancelled());
		return new Cluster.Beat(draw.node());
	}

	private static boolean isCancelled(Claim claim) {
		return claim.hasLease() && claim.job.cancelRequested && hasStepsLeft(claim);
	}

	private static boolean hasStepsLeft(Claim claim) {
		return claim.result == null && claim.nextInstruction < claim.job.program.instructions().size();
	}

	/**
	 * Check whether a step has stopped its handler, as it must.
	 * @param isNew whether the step was not stored when the handler reached it
	 */
	static boolean stopped(World world, Claim claim, boolean isNew, @Nullable Object answer) {
		boolean stopped = answer instanceof Error error && error.getCause() instanceof CancellationException;
		if (claim.hasLease() && !(answer instanceof LeaseLostException)) {
			boolean unwanted = isNew && claim.job.cancelRequested && claim.held.isCancelled();
			Violation.require(stopped == (unwanted && !claim.cleansUp),
					"A cancellation stops each new step that is no clean-up, and no other", claim, answer);
			if (unwanted) {
				world.reached((stopped) ? "cancellation stops a new step" : "cancelled handler cleans up");
			}
		}
		return stopped;
	}

	/** A handler that was told of its cancellation ends as if it had thrown. */
	static Claim.Result resultOfReturn(World world, Claim claim) {
		boolean told = claim.held.wasToldOfCancellation();
		Violation.require((told) ? claim.cleansUp || claim.job.interruptRequested : !claim.cleansUp,
				"A handler that has seen isCancelled() was told, and any other only by an interrupt", claim);
		if (told) {
			world.reached("cancelled handler returns");
		}
		return (told) ? Claim.Result.FAILED : Claim.Result.SUCCEEDED;
	}

	/** The handler asks whether it is cancelled. */
	record Look(String handler) implements Step {

		@Override
		public void run(World world) {
			Claim claim = world.handler(this.handler);
			Object answer = Handlers.call(claim, JobContext::isCancelled);
			Violation.expect(claim.held.isCancelled(), answer, "isCancelled() in the handler", claim);
			claim.cleansUp = Boolean.TRUE.equals(answer);
		}

	}

}
