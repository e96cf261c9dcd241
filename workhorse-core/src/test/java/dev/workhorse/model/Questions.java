package dev.workhorse.model;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import dev.workhorse.handler.WaitTimeoutException;
import dev.workhorse.model.DurableSteps.Wait;
import dev.workhorse.workflow.AnswerRefusedException;
import dev.workhorse.workflow.Question;
import org.jspecify.annotations.Nullable;

/**
 * Questions: one accepts a single answer while it is open, and gives that to its handler.
 */
final class Questions {

	private static final String CONTENT = "May I?";

	private Questions() {
	}

	static List<Move> moves() {
		return List.of(Move.always(12, (draw) -> answer(draw, draw.anyJob((job) -> job.wait == Wait.QUESTION))),
				Move.always(5, (draw) -> answer(draw, draw.anyJob((job) -> !job.questions.isEmpty()))));
	}

	private static Step answer(Draw draw, Job job) {
		return new Answer(job.name, draw.upTo(job.questions.size()), draw.upTo(2));
	}

	/** Learn the id of a question that has just been stored. */
	static void onAsked(World world, Job job) {
		Optional<Question> open = world.api().workflows().question(job.id);
		Violation.expect(Optional.of(CONTENT), open.map((question) -> question.content(String.class)), "new question",
				job);
		job.question = new Asked(open.orElseThrow().id(), (long) job.steps.get(DurableSteps.WAIT));
		job.questions.add(job.question);
	}

	static boolean isAnswered(Job job) {
		return job.question != null && job.question.answer != null;
	}

	/** After an operator's retry, a question that has timed out is asked anew. */
	static void onRetry(World world, Job job) {
		if (job.question != null && job.question.until <= world.now && !isAnswered(job)) {
			job.steps.remove(DurableSteps.WAIT);
			job.question = null;
		}
	}

	private static String outcome(World world, Job job, Asked question, int answer) {
		if (job.state == Job.State.REMOVED || job.erased || question != job.question) {
			return "UNKNOWN_QUESTION";
		}
		if (question.answer != null) {
			return (question.answer == answer) ? "REPLAYED" : "CONFLICT";
		}
		if (question.until <= world.now) {
			return "TIMED_OUT";
		}
		return (job.isLive() && !job.cancelRequested) ? "ACCEPTED" : "JOB_ENDED";
	}

	static final class Asked {

		private final UUID id;

		private final long until;

		private @Nullable Integer answer;

		private Asked(UUID id, long until) {
			this.id = id;
			this.until = until;
		}

	}

	/**
	 * Look for the job's open question, and answer one that it has asked.
	 *
	 * @param question counted from 1
	 */
	record Answer(String job, int question, int content) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Job job = world.job(this.job);
			Step.assume(this.question <= job.questions.size());
			Asked asked = job.questions.get(this.question - 1);
			boolean shown = world.api().workflows().question(job.id).map(Question::id).equals(Optional.of(asked.id));
			String outcome = answer(world, asked);
			return () -> {
				Violation.expect(outcome(world, job, asked, this.content), outcome, "outcome of an answer", this);
				Violation.expect(outcome.equals("ACCEPTED"), shown, "visibility of a question", this);
				world.reached("answer " + outcome);
				if (shown) {
					asked.answer = this.content;
				}
			};
		}

		private String answer(World world, Asked asked) {
			try {
				return world.api().workflows().answer(asked.id, this.content, World.AUDIT).name();
			}
			catch (AnswerRefusedException ex) {
				return ex.reason().name();
			}
		}

	}

	record Ask() implements Program.Instruction {

		@Override
		public void perform(World world, Claim claim, Options child) {
			Asked asked = claim.job.question;
			boolean ownsJob = claim.ownsJob();
			boolean asksOther = asked != null && claim.version == Deployments.Version.OTHER_QUESTION;
			Object answer = Handlers.call(claim, (context) -> context.ask(DurableSteps.WAIT,
					(asksOther) ? "Must I?" : CONTENT, Integer.class, Duration.ofMinutes(DurableSteps.WAIT_MINUTES)));
			if (ownsJob && asked == null) {
				if (Agents.beginsNewStep(world, claim, answer)) {
					DurableSteps.expectSuspension(claim, answer, Wait.QUESTION);
				}
			}
			else if (ownsJob) {
				Agents.moveOn(claim);
				checkReplay(world, claim, asked, answer);
			}
			// A handler that has timed out still stores the end of a wait.
			if (claim.hasLease() && (answer instanceof Integer || answer instanceof WaitTimeoutException)) {
				claim.job.mustReachWait = false;
			}
		}

		private static void checkReplay(World world, Claim claim, Asked asked, @Nullable Object answer) {
			if (claim.version == Deployments.Version.OTHER_QUESTION) {
				Deployments.expectHold(claim, true, answer);
				world.reached("held at another question");
			}
			else if (asked.answer != null) {
				Violation.expect(asked.answer, answer, "answer in the handler", claim);
				world.reached("answer received");
			}
			else if (asked.until <= world.now) {
				Violation.require(answer instanceof WaitTimeoutException, "A question times out", claim, answer);
				world.reached("question timed out");
			}
			else {
				DurableSteps.expectSuspension(claim, answer, Wait.QUESTION);
			}
		}

	}

}
