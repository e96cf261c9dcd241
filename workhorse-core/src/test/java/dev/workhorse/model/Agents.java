package dev.workhorse.model;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.workhorse.handler.StepMismatchException;
import org.jspecify.annotations.Nullable;

/**
 * A handler that tries a tool twice, asks a question, and then throws the tool's last
 * refusal if it has no value. A refusal that it has moved past is replayed, and its work
 * never runs again.
 */
final class Agents {

	private static final String TOOL = "tool";

	private static final int TRIES = 2;

	private Agents() {
	}

	static List<Move> moves() {
		return List.of(Move.always(12, Agents::finish), Move.always(6, Agents::proceed), Move.always(30,
				(draw) -> new Retries.RetryOne(
						draw.job((job) -> job.diedOfRefusal && Recovery.isDead(job) && !job.failureJob.isLive()),
						-draw.number())),
				Move.always(6, (draw) -> new RepeatTool(draw.handler((claim) -> claim.job.steps.containsKey(TOOL)))));
	}

	private static Step finish(Draw draw) {
		return new Handlers.Handle(
				draw.handler((claim) -> claim.job.program == Program.AGENT || claim.job.program == Program.CLEAN_UP),
				Handlers.Action.FINISH, true, draw.options());
	}

	private static Step proceed(Draw draw) {
		return new Handlers.Handle(draw.handler((claim) -> claim.job.program == Program.AGENT),
				Handlers.Action.NEXT_CALL, true, draw.options());
	}

	/**
	 * Judge the start of a step that is not stored.
	 * @return whether the step has begun
	 */
	static boolean beginsNewStep(World world, Claim claim, @Nullable Object answer) {
		if (Cancellations.stopped(world, claim, true, answer) || Deployments.held(world, claim, answer)) {
			return false;
		}
		moveOn(claim);
		return true;
	}

	/** The handler takes a step, so the refusal that it has just caught is stored. */
	static void moveOn(Claim claim) {
		if (claim.refusal != null && claim.job.refusals.size() < claim.refusals) {
			claim.job.refusals.add(claim.refusal.getMessage());
			claim.ahead = false;
		}
	}

	/** An operator's retry forgets the refusal that the job has died of, and no other. */
	static void onRetry(World world, Job job) {
		if (job.diedOfRefusal) {
			job.refusals.remove(TRIES - 1);
			job.diedOfRefusal = false;
			world.reached("retry reopens a failed step");
		}
	}

	/** Call the tool unless it has answered, and catch its refusal. */
	record TryTool() implements Program.Instruction {

		@Override
		public void perform(World world, Claim claim, Options child) {
			if (claim.hasToolValue) {
				return;
			}
			Job job = claim.job;
			boolean ownsJob = claim.ownsJob();
			AtomicBoolean begun = new AtomicBoolean();
			Object answer = Handlers.call(claim, (context) -> {
				try {
					return context.effect(TOOL, String.class, () -> {
						begun.set(true);
						return callTool(claim);
					});
				}
				catch (Refusal ex) {
					return new Caught(ex);
				}
			});
			if (ownsJob && (claim.refusals < job.refusals.size() || job.steps.containsKey(TOOL))) {
				Violation.require(!begun.get(), "The work of a stored step or failure never runs again", claim);
				checkReplay(world, claim, answer);
			}
			else if (ownsJob) {
				checkNewTry(world, claim, answer, begun.get());
			}
			else if (claim.hasLease()) {
				Violation.require(!begun.get(), "A handler begins no effect after its timeout", claim, answer);
			}
			claim.hasToolValue = answer instanceof String;
			if (answer instanceof Caught caught) {
				claim.refusal = caught.refusal();
				claim.refusals++;
			}
		}

		// It refuses the first calls of a job, so a call that is repeated may succeed.
		private static String callTool(Claim claim) {
			String call = "call " + ++claim.job.toolCalls;
			if (claim.job.toolCalls <= claim.job.content % (TRIES + 2)) {
				throw new Refusal(call);
			}
			return call;
		}

		private static void checkReplay(World world, Claim claim, @Nullable Object answer) {
			Job job = claim.job;
			if (claim.refusals < job.refusals.size()) {
				Violation.expect(job.refusals.get(claim.refusals),
						(answer instanceof Caught caught) ? caught.refusal().getMessage() : answer, "replayed failure",
						claim);
				Violation.require(answer instanceof Caught, "A stored failure is thrown again", claim, answer);
				world.reached("stored failure replayed");
			}
			else {
				Violation.expect(job.steps.get(TOOL), answer, "repeated effect", claim);
			}
		}

		private static void checkNewTry(World world, Claim claim, @Nullable Object answer, boolean begun) {
			Violation.expect(beginsNewStep(world, claim, answer), begun, "start of a new try", claim);
			if (begun && !(answer instanceof Caught)) {
				Violation.expect("call " + claim.job.toolCalls, answer, "new effect", claim);
				claim.job.steps.put(TOOL, answer);
				claim.storedValue = true;
				claim.onNewStep();
				if (claim.refusals > 0) {
					world.reached("step succeeds after a stored failure");
				}
			}
		}

	}

	/** Throw the last refusal unless the tool has answered. */
	record GiveUp() implements Program.Instruction {

		@Override
		public void perform(World world, Claim claim, Options child) {
			if (claim.hasToolValue) {
				return;
			}
			claim.throwsStoredRefusal = claim.ownsJob();
			claim.handler.fail(new IllegalStateException("gave up", claim.refusal));
			claim.end(Claim.Result.FAILED_PERMANENTLY);
			if (claim.throwsStoredRefusal && claim.job.attempts < claim.job.lastAttempt()) {
				world.reached("stored failure thrown with attempts left");
			}
		}

	}

	/** The handler replays its tool, and then reaches that name again. */
	record RepeatTool(String handler) implements Step {

		@Override
		public void run(World world) {
			Claim claim = world.handler(this.handler);
			Step.assume(claim.ownsJob() && claim.job.steps.containsKey(TOOL));
			while (claim.ownsJob() && !claim.hasToolValue) {
				new Handlers.Handle(this.handler, Handlers.Action.NEXT_CALL, false, claim.options).run(world);
			}
			if (claim.ownsJob()) {
				repeat(world, claim);
			}
		}

		private static void repeat(World world, Claim claim) {
			Object answer = Handlers.call(claim, (context) -> context.effect(TOOL, String.class, () -> "again"));
			Violation.require(answer instanceof Error error && error.getCause() instanceof StepMismatchException,
					"A step answers once in a run", claim, answer);
			world.reached("step reached twice");
			world.outages.onReturn(claim);
		}

	}

	static final class Refusal extends RuntimeException {

		Refusal(String call) {
			super(call);
		}

	}

	private record Caught(Refusal refusal) {
	}

}
