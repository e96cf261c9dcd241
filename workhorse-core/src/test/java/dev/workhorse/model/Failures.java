package dev.workhorse.model;

import java.util.List;
import java.util.Objects;

import dev.workhorse.handler.JobFailure;

/** Failure jobs, and how they hold back the recovery of their dead letters. */
final class Failures {

	static List<Move> moves() {
		return List
			.of(Move.always(12, Failures::fail),
					Move.always(4,
							(draw) -> new Retries.RetryOne(
									draw.job((job) -> Recovery.isDead(job) && job.failureJob != null),
									-draw.number())));
	}

	private static Step fail(Draw draw) {
		return new Handlers.Handle(draw.handler((claim) -> claim.job.program == Program.COMPENSATED),
				Handlers.Action.THROW_PERMANENT, true, draw.options());
	}

	static void onEnd(World world, Job job) {
		boolean isAgent = job.program == Program.AGENT;
		boolean cancelled = job.state == Job.State.CANCELLED && !job.erased && !job.purged;
		boolean leavesSteps = (job.superseded || (cancelled && isAgent)) && hasStoredValue(job);
		if (!(Recovery.isDead(job) || leavesSteps) || !(isAgent || job.program == Program.COMPENSATED)) {
			return;
		}
		List<Store.Row> rows = world.store.readAsCaller()
			.stream()
			.filter((row) -> job.id.equals(row.failureOf()) && !world.jobs.containsKey(row.id()))
			.toList();
		Violation.expect(1, rows.size(), "number of new failure jobs", job);
		Options options = job.options.untimed().withMaxAttempts(0);
		Job failureJob = world.accept(job + "f" + world.jobs.size(), rows.get(0).id())
			.define((isAgent) ? Program.CLEAN_UP : Program.FAILURE, options, job.content);
		world.reached((job.failureJob != null) ? "second failure job" : "failure job");
		if (cancelled) {
			world.reached("failure job of a cancelled job");
		}
		link(job, failureJob);
	}

	/** Neither a wait nor a stored failure leaves anything to undo. */
	private static boolean hasStoredValue(Job job) {
		return job.steps.keySet().stream().anyMatch((name) -> !name.equals(DurableSteps.WAIT));
	}

	static void onRedrive(Job dead, Job redrive) {
		if (dead.failureOf != null) {
			link(dead.failureOf, redrive);
		}
	}

	private static void link(Job letter, Job failureJob) {
		letter.failureJob = failureJob;
		failureJob.failureOf = letter;
	}

	static boolean preventsRecovery(Job job) {
		Job failureJob = job.failureJob;
		boolean open = failureJob != null
				&& (failureJob.isLive() || (Recovery.isDead(failureJob) && !failureJob.dismissed));
		return open || (job.failureOf != null && (job.dismissed || job.redriven));
	}

	static boolean preventsRetry(Job job) {
		return job.compensated || preventsRecovery(job);
	}

	/** Read the failure, and undo the steps of every second job that is not an agent. */
	record Compensate() implements Program.Instruction {

		@Override
		public void perform(World world, Claim claim, Options unused) {
			Job letter = Objects.requireNonNull(claim.job.failureOf);
			boolean undoes = claim.job.program == Program.FAILURE && letter.acceptedAt / Time.TICK % 2 == 0;
			Object answer = Handlers.call(claim, (context) -> {
				JobFailure failure = Objects.requireNonNull(context.failure());
				if (undoes) {
					failure.compensated();
				}
				return failure.jobId();
			});
			if (claim.hasLease()) {
				Violation.expect(letter.id, answer, "dead letter of a failure job", claim);
				letter.compensated |= undoes;
				world.reached((undoes) ? "compensated" : "failure read");
			}
		}

	}

}
