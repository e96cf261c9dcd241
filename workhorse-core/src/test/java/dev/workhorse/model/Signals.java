package dev.workhorse.model;

import java.time.Duration;
import java.util.List;

import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.handler.WaitTimeoutException;
import dev.workhorse.workflow.SignalOptions;
import dev.workhorse.workflow.SignalRefusedException;

/**
 * Signals: a live job keeps every one but a second without a key, the first that came in
 * time ends its wait, and a key answers for as long as the job is stored.
 */
final class Signals {

	private static final String NAME = "review";

	private Signals() {
	}

	static List<Move> moves() {
		return List.of(Move.always(12,
				(draw) -> new Send(draw.job((job) -> job.program == Program.SIGNALLED), draw.upTo(2), !draw.oneIn(3))));
	}

	record Signal(int content, boolean withKey, long time) {
	}

	record Send(String job, int content, boolean withKey) implements Step.Call {

		@Override
		public Runnable send(World world) {
			Job job = world.job(this.job);
			String answer = answer(world, job);
			return () -> {
				Violation.expect(expected(job), answer, "outcome of a signal", this);
				world.reached("signal " + answer);
				if (answer.equals("ACCEPTED")) {
					job.signals.add(new Signal(this.content, this.withKey, world.now));
				}
			};
		}

		private String answer(World world, Job job) {
			try {
				return world.api()
					.workflows()
					.signal(job.id, NAME, this.content,
							(this.withKey) ? SignalOptions.idempotencyKey("key") : SignalOptions.defaults())
					.name();
			}
			catch (EnqueueIdempotencyConflictException ex) {
				return "CONFLICT";
			}
			catch (SignalRefusedException ex) {
				return ex.reason().name();
			}
		}

		private String expected(Job job) {
			if (job.state == Job.State.REMOVED) {
				return "UNKNOWN_JOB";
			}
			if (!this.withKey && job.isLive() && job.signals.stream().anyMatch((earlier) -> !earlier.withKey())) {
				return "ALREADY_SENT";
			}
			return job.signals.stream()
				.filter((earlier) -> earlier.withKey() && this.withKey)
				.findFirst()
				.map((earlier) -> (job.erased || earlier.content() == this.content) ? "REPLAYED" : "CONFLICT")
				.orElse((job.isLive()) ? "ACCEPTED" : "JOB_ENDED");
		}

	}

	record AwaitSignal() implements Program.Instruction {

		@Override
		public void perform(World world, Claim claim, Options child) {
			Object answer = Handlers.call(claim, (context) -> context.awaitSignal(DurableSteps.WAIT, NAME,
					Integer.class, Duration.ofMinutes(DurableSteps.WAIT_MINUTES)));
			if (Cancellations.stopped(world, claim, DurableSteps.isWaitNew(claim.job), answer) || !claim.hasLease()) {
				return;
			}
			long until = (long) claim.job.steps.getOrDefault(DurableSteps.WAIT, Time.NEVER);
			List<Signal> signals = claim.job.signals;
			if (!signals.isEmpty() && signals.get(0).time() < until) {
				Violation.expect(signals.get(0).content(), answer, "awaited signal", claim);
				world.reached("signal received");
				DurableSteps.receive(claim.job);
			}
			else if (until <= world.now) {
				Violation.require(answer instanceof WaitTimeoutException, "A wait times out", claim, answer);
			}
			else {
				DurableSteps.expectSuspension(claim, answer, DurableSteps.Wait.SIGNAL);
			}
		}

	}

}
