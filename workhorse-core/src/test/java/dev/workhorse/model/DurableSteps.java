package dev.workhorse.model;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.workhorse.handler.LeaseLostException;
import dev.workhorse.handler.SuspendExecution;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessResourceFailureException;

/** Checkpoints, sleeps, and what all durable waits have in common. */
final class DurableSteps {

	static final int WAIT_MINUTES = 2;

	/** The name of a program's wait. Its step in the model is the time when it ends. */
	static final String WAIT = "wait";

	static void expectSuspension(Claim claim, @Nullable Object answer, Wait wait) {
		Violation.require(answer instanceof SuspendExecution, "A wait suspends the handler", claim, answer);
		claim.wait = wait;
	}

	static void suspend(World world, Job job, Wait wait) {
		long until = (wait == Wait.CHILDREN) ? Time.NEVER
				: (long) job.steps.computeIfAbsent(WAIT, (name) -> world.now + Time.minutes(WAIT_MINUTES));
		job.makeDue(Math.min(until, job.options.deadlineTime()), world.now);
		job.promoted = false;
		job.suspended = true;
		job.wait = wait;
		job.onProgress();
		job.mustReachWait = wait == Wait.QUESTION;
		if (wait == Wait.QUESTION && job.question == null) {
			Questions.onAsked(world, job);
		}
	}

	static boolean isWaitNew(Job job) {
		return !job.steps.containsKey(WAIT) && !job.received;
	}

	/** A wait that ends without a suspension is a new step. */
	static void receive(Job job) {
		if (isWaitNew(job)) {
			job.onProgress();
		}
		job.received = true;
	}

	/** Allow jobs to resume that have nothing left to wait for. */
	static void endWaits(World world) {
		for (Job job : world.jobs.values()) {
			if ((job.wait == Wait.CHILDREN && Children.haveEnded(job)) || isSignalled(job)
					|| (job.wait == Wait.EVENT && world.events.firstFor(job) != null)) {
				job.dueAt = Math.min(job.dueAt, world.now);
				job.place = Place.ANY;
			}
		}
	}

	static boolean mustResume(World world, Job job) {
		if (job.wait == Wait.CHILDREN) {
			return Children.haveEnded(job);
		}
		return (long) job.steps.get(WAIT) <= world.now || isSignalled(job)
				|| (job.wait == Wait.EVENT && world.events.isDispatchedFor(job));
	}

	private static boolean isSignalled(Job job) {
		return (job.wait == Wait.SIGNAL && !job.signals.isEmpty())
				|| (job.wait == Wait.QUESTION && Questions.isAnswered(job));
	}

	enum Wait {

		SLEEP, CHILDREN, EVENT, SIGNAL, QUESTION

	}

	record Checkpoint() implements Program.Instruction {

		@Override
		public void perform(World world, Claim claim, Options child) {
			Object stored = claim.job.steps.get("pay");
			boolean transactional = claim.job.program == Program.TRANSACTIONAL;
			Object answer = Handlers.call(claim,
					(context) -> context.checkpoint("pay", String.class, () -> claim.name));
			if (Cancellations.stopped(world, claim, stored == null, answer)) {
				return;
			}
			if (!claim.hasLease()) {
				// a transactional handler is refused at its commit, or has lost its
				// session
				Violation.require(answer instanceof LeaseLostException || answer.equals(stored) || transactional,
						"A handler without its lease stores no checkpoint", claim, answer);
				world.reached("checkpoint without a lease");
			}
			else if (stored != null) {
				Violation.expect(stored, answer, "repeated checkpoint", claim);
				world.reached("checkpoint repeated");
			}
			else if (claim.result != null) {
				// the timeout is not recorded yet, but the node knows of it
				Violation.require(answer instanceof LeaseLostException, "A handler begins no work after its timeout",
						claim, answer);
			}
			else {
				Violation.expect(claim.name, answer, "new checkpoint", claim);
				claim.storedValue = true;
				if (!transactional) {
					claim.job.steps.put("pay", answer);
					claim.onNewStep();
				}
				else {
					claim.uncommittedSteps.put("pay", answer);
				}
			}
		}

	}

	record Effect() implements Program.Instruction {

		@Override
		public void perform(World world, Claim claim, Options child) {
			Object stored = claim.job.steps.get("call");
			AtomicBoolean begun = new AtomicBoolean();
			Object answer = Handlers.call(claim, (context) -> context.effect("call", String.class, () -> {
				begun.set(true);
				return claim.name;
			}));
			if (Cancellations.stopped(world, claim, stored == null, answer)) {
				Violation.require(!begun.get(), "A cancelled handler begins no effect", claim);
			}
			else if (!claim.hasLease()) {
				// A stepped node stores effects with the result, where the fence refuses
				// them.
				Violation.require(answer instanceof Exception || answer.equals(stored) || answer.equals(claim.name),
						"A handler without its lease gets no value but its own or the stored one", claim, answer);
			}
			else if (stored != null) {
				Violation.expect(stored, answer, "repeated effect", claim);
			}
			else if (claim.result != null) {
				// the timeout also closes the connection of the handler's transaction
				boolean refused = answer instanceof LeaseLostException
						|| answer instanceof DataAccessResourceFailureException;
				Violation.require(refused && !begun.get(), "A handler begins no effect after its timeout", claim,
						answer);
			}
			else {
				Violation.expect(claim.name, answer, "new effect", claim);
				claim.storedValue = true;
				claim.job.steps.put("call", answer);
				claim.onNewStep();
			}
		}

	}

	record Sleep() implements Program.Instruction {

		@Override
		public void perform(World world, Claim claim, Options child) {
			Object answer = Handlers.call(claim, (context) -> {
				context.sleep(WAIT, Duration.ofMinutes(WAIT_MINUTES));
				return null;
			});
			if (Cancellations.stopped(world, claim, isWaitNew(claim.job), answer) || !claim.hasLease()) {
				return;
			}
			if (claim.job.steps.containsKey(WAIT)) {
				Violation.require(answer == null, "A job sleeps once", claim, answer);
				world.reached("sleep over");
			}
			else {
				expectSuspension(claim, answer, Wait.SLEEP);
			}
		}

	}

}
