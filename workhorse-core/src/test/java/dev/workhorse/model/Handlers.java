package dev.workhorse.model;

import java.util.List;
import java.util.function.Function;

import dev.workhorse.handler.ChildFailedException;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.SuspendExecution;
import org.jspecify.annotations.Nullable;

/** Steps of running handlers, including those that have lost their job. */
final class Handlers {

	static List<Move> moves() {
		return List.of(move(false, 14, Action.FINISH), move(true, 6, Action.NEXT_CALL), move(true, 8, Action.THROW),
				move(true, 10, Action.THROW_PERMANENT), move(true, 7, Action.TIME_OUT),
				Move.always(12, Handlers::failChild), Move.always(12, Handlers::failOccurrence),
				Move.always(30, Handlers::finishParent));
	}

	private static Step finishParent(Draw draw) {
		return new Handle(draw.handler((claim) -> claim.job.children.values().stream().anyMatch(Recovery::isDead)),
				Action.FINISH, true, draw.options());
	}

	private static Step failOccurrence(Draw draw) {
		return new Handle(draw.handler((claim) -> claim.job.schedule != null), Action.THROW_PERMANENT, true,
				draw.options());
	}

	private static Step failChild(Draw draw) {
		return new Handle(draw.handler((claim) -> claim.job.parent != null), Action.THROW_PERMANENT, true,
				draw.options());
	}

	private static Move move(boolean optional, int weight, Action action) {
		return new Move(weight, optional,
				(draw) -> new Handle(draw.handler((claim) -> claim.hasLease() || draw.oneIn(2)), action, !draw.oneIn(5),
						draw.options()));
	}

	/**
	 * Make a call in the handler. If it throws, the handler ends with that exception.
	 * @return its value or its exception
	 */
	static @Nullable Object call(Claim claim, Function<JobContext, ?> call) {
		Object answer = claim.handler.perform(call);
		if (answer instanceof SuspendExecution) {
			claim.end(Claim.Result.SUSPENDED);
		}
		else if (answer instanceof Throwable) {
			claim.failedAtChild = claim.result == null && answer instanceof ChildFailedException;
			claim.end((answer instanceof PermanentFailureException) ? Claim.Result.FAILED_PERMANENTLY
					: Claim.Result.FAILED);
		}
		return answer;
	}

	private static void proceed(World world, Claim claim, Options child) {
		List<Program.Instruction> instructions = claim.job.program.instructions();
		if (claim.nextInstruction < instructions.size()) {
			instructions.get(claim.nextInstruction++).perform(world, claim, child);
			return;
		}
		claim.handler.perform(null);
		claim.end(Cancellations.resultOfReturn(world, claim));
		if (claim.job.program == Program.TRANSACTIONAL && claim.hasLease() && claim.result == Claim.Result.SUCCEEDED) {
			claim.job.steps.putAll(claim.uncommittedSteps);
			world.finish(claim.job, Job.State.SUCCEEDED);
			world.reached("transactional handler commits");
		}
	}

	enum Action {

		/** Continue until the handler returns or is suspended. */
		FINISH,

		NEXT_CALL, THROW, THROW_PERMANENT,

		/** The attempt times out, but its handler keeps running. */
		TIME_OUT

	}

	record Handle(String handler, Action action, boolean recordAtOnce, Options child) implements Step {

		@Override
		public void run(World world) {
			Claim claim = world.handler(this.handler);
			if (!claim.hasLease()) {
				world.reached("handler continues after "
						+ ((claim.result != null) ? "its timeout" : "its job is " + claim.job.state));
			}
			switch (this.action) {
				case FINISH -> {
					while (claim.handler.isRunning()) {
						proceed(world, claim, this.child);
					}
				}
				case NEXT_CALL -> proceed(world, claim, this.child);
				case THROW -> {
					claim.handler.fail(new IllegalStateException("failed"));
					claim.end(Claim.Result.FAILED);
				}
				case THROW_PERMANENT -> {
					claim.handler.fail(new PermanentFailureException("failed"));
					claim.end(Claim.Result.FAILED_PERMANENTLY);
				}
				case TIME_OUT -> {
					claim.held.timeOut();
					claim.end(Claim.Result.FAILED);
				}
			}
			world.outages.onReturn(claim);
			if (this.recordAtOnce) {
				Results.record(world, claim.node);
			}
		}

		@Override
		public String toString() {
			boolean proceeds = this.action == Action.FINISH || this.action == Action.NEXT_CALL;
			return "Handle[%s %s%s%s]".formatted(this.handler, this.action,
					(this.recordAtOnce) ? "" : ", not recorded yet", (proceeds) ? ", any child in " + this.child : "");
		}

	}

}
