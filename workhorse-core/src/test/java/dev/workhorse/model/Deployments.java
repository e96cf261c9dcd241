package dev.workhorse.model;

import java.util.List;
import java.util.function.Predicate;

import dev.workhorse.handler.RetryLaterException;
import org.jspecify.annotations.Nullable;

/**
 * Versions of the agent's handler. A job that has woken from its question is held by code
 * that takes a new step first, or asks something else, and by no other code.
 */
final class Deployments {

	private static final String CHANGE = "audited";

	private static final String MARK = "changed: " + CHANGE;

	private static final String AUDIT = "audit";

	private static final long HOLD_DELAY = Time.minutes(1);

	private Deployments() {
	}

	static List<Move> moves() {
		return List.of(Move.always(16, (draw) -> deployWhile(draw, (job) -> job.isLive() && job.mustReachWait)),
				Move.sometimes(1, (draw) -> deployWhile(draw, (job) -> job.program == Program.AGENT)));
	}

	private static Step deployWhile(Draw draw, Predicate<Job> exists) {
		draw.job(exists);
		return new Deploy(draw.oneOf(List.of(Version.values())));
	}

	/** Check whether a new step has held its job, as it must. */
	static boolean held(World world, Claim claim, @Nullable Object answer) {
		boolean held = claim.job.mustReachWait && claim.version != Version.ANY_ORDER;
		expectHold(claim, held, answer);
		if (held) {
			world.reached("held at a new step");
		}
		return held;
	}

	static void expectHold(Claim claim, boolean held, @Nullable Object answer) {
		Violation.require(held == (answer instanceof Error error && error.getCause() instanceof RetryLaterException),
				(held) ? "Changed code holds a job that has woken" : "Only changed code holds a job", claim, answer);
		if (held) {
			claim.postpones = true;
			claim.delay = HOLD_DELAY;
			claim.postponement = HOLD_DELAY;
		}
	}

	enum Version {

		ORIGINAL,

		/** Takes a new step first. */
		NEW_STEP,

		/** Guards that step with {@code changed}. */
		GUARDED,

		/** Calls {@code stepsInAnyOrder} before that step. */
		ANY_ORDER,

		/** Asks a job that has asked already something else. */
		OTHER_QUESTION

	}

	/** Handlers that are claimed from now on run this version. */
	record Deploy(Version version) implements Step {

		@Override
		public void run(World world) {
			Step.assume(world.version != this.version);
			world.version = this.version;
		}

	}

	/** Decide whether to take the new step. */
	record Guard() implements Program.Instruction {

		@Override
		public void perform(World world, Claim claim, Options child) {
			claim.takesNewStep = claim.version == Version.NEW_STEP || claim.version == Version.ANY_ORDER;
			if (claim.version == Version.ANY_ORDER) {
				Handlers.call(claim, (context) -> {
					context.stepsInAnyOrder();
					return null;
				});
			}
			else if (claim.version == Version.GUARDED) {
				boolean ownsJob = claim.ownsJob();
				Object answer = Handlers.call(claim, (context) -> context.changed(CHANGE));
				claim.takesNewStep = Boolean.TRUE.equals(answer);
				if (ownsJob) {
					check(world, claim, answer);
				}
			}
		}

		private static void check(World world, Claim claim, @Nullable Object answer) {
			Job job = claim.job;
			if (!job.steps.isEmpty() || !job.refusals.isEmpty()) {
				Violation.expect(job.steps.containsKey(MARK), answer, "answer of changed()", claim);
				world.reached("changed() is " + answer + " in a replay");
			}
			else if (Agents.beginsNewStep(world, claim, answer)) {
				Violation.expect(true, answer, "first answer of changed()", claim);
				job.steps.put(MARK, true);
				claim.storedValue = true;
				claim.onNewStep();
			}
		}

	}

	record TakeNewStep() implements Program.Instruction {

		@Override
		public void perform(World world, Claim claim, Options child) {
			if (!claim.takesNewStep) {
				return;
			}
			Job job = claim.job;
			boolean ownsJob = claim.ownsJob();
			Object answer = Handlers.call(claim,
					(context) -> context.checkpoint(AUDIT, String.class, () -> claim.name));
			if (ownsJob && job.steps.containsKey(AUDIT)) {
				Violation.expect(job.steps.get(AUDIT), answer, "repeated checkpoint", claim);
			}
			else if (ownsJob && Agents.beginsNewStep(world, claim, answer)) {
				Violation.expect(claim.name, answer, "new checkpoint", claim);
				if (job.mustReachWait) {
					world.reached("new step before a wait");
				}
				job.steps.put(AUDIT, answer);
				job.mustReachWait = false;
				claim.storedValue = true;
				claim.onNewStep();
			}
		}

	}

}
