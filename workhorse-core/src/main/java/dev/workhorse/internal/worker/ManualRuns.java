package dev.workhorse.internal.worker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.recurring.RecurringDispatcher;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.internal.worker.call.AttemptRunner;
import dev.workhorse.internal.worker.claim.BatchClaims;
import dev.workhorse.internal.worker.claim.PostgresClaims;
import dev.workhorse.internal.worker.claim.QueueSettings;
import dev.workhorse.internal.worker.lease.ManualLeases;
import dev.workhorse.internal.worker.pause.QueuePauses;
import org.jspecify.annotations.Nullable;

/**
 * Runs jobs on the caller's thread, for a worker that starts no background loops, as in
 * tests. It also does the work of those loops, such as making due jobs ready and storing
 * results.
 */
public final class ManualRuns {

	private final Map<String, QueueSettings> queues;

	private final Set<String> types;

	private final PostgresClaims claims;

	private final QueuePauses pauses;

	private final AttemptRunner runner;

	private final Loops loops;

	ManualRuns(NodeWorker node, PostgresClaims claims, QueuePauses pauses, AttemptRunner runner, Loops loops) {
		this.queues = node.settings().queues();
		this.types = node.handlers().keySet();
		this.claims = claims;
		this.pauses = pauses;
		this.runner = runner;
		this.loops = loops;
	}

	/**
	 * Run a job that is due, and record its result. Queues keep their order, but their
	 * rates do not apply, and recurring jobs run only on request.
	 * @param jobId the job, or {@code null} for the next one of any queue
	 * @return its attempt, or nothing if there is none to run
	 */
	public Optional<Attempt> run(@Nullable UUID jobId) {
		return this.loops.leases().runWithLeaseRenewal(() -> pollAndRun(jobId));
	}

	private Optional<Attempt> pollAndRun(@Nullable UUID jobId) {
		// First store whatever an earlier call could not store because the database was
		// down: a job's result, and the result of its job.effect step.
		runUntilIdle(this.loops.recorder());
		// Dispatch events before making due jobs ready, because a job may be waiting for
		// one of those events.
		runUntilIdle(this.loops.events());
		runUntilIdle(this.loops.promoter());
		this.loops.recurring().createManuallyRequestedJobs();
		return claim(jobId).map((claimed) -> {
			this.loops.leases().storeStartIfPreviouslyCrashed(claimed);
			Attempt attempt = runHandler(claimed, jobId != null);
			this.pauses.storeBreakerOpening(attempt.queue());
			runUntilIdle(this.loops.recorder());
			// Run the job again if its transaction had to roll back so that the result of
			// job.effect can be stored, or if a simulated crash kept its result from
			// being committed.
			boolean unfinished = this.loops.leases().recoverCrashed() || attempt.steps().effects().mustRerun();
			return (unfinished) ? pollAndRun(jobId).orElse(attempt) : attempt;
		});
	}

	private Optional<Attempt> claim(@Nullable UUID jobId) {
		for (String queue : (jobId != null) ? List.<String>of() : this.pauses.queuesDueForProbe()) {
			Optional<ClaimedJob> probe = this.claims.claimNextProbe(this.types, this.queues, queue,
					this.pauses.breaker(queue));
			if (probe.isPresent()) {
				return probe.map(this.runner::acceptProbe);
			}
		}
		return this.claims.claimNext(this.types, this.queues, jobId)
			.map((job) -> this.runner.accept(job.queue(), List.of(job)).get(0));
	}

	/**
	 * Run the handler of an attempt on this thread.
	 * @param named whether the caller asked for this very job, so that no other job may
	 * join its batch
	 */
	private Attempt runHandler(Attempt attempt, boolean named) {
		if (attempt.definition().batching() == null) {
			this.runner.run(attempt);
			return attempt;
		}
		QueueSettings limits = this.queues.getOrDefault(attempt.queue(), QueueSettings.DEFAULTS);
		return new BatchClaims(attempt.queue(), limits, this.claims, this.types).runManually(attempt,
				named || attempt.isProbe(), this.runner);
	}

	private static void runUntilIdle(Loop loop) {
		boolean moreToDo = true;
		while (moreToDo) {
			moreToDo = loop.runOnce().isZero();
		}
	}

	/**
	 * The loops that a manual run drives on the caller's thread.
	 *
	 * @param events turns events into jobs
	 * @param promoter makes due jobs ready
	 * @param recurring turns schedules into jobs
	 * @param recorder stores results
	 * @param leases renews leases
	 */
	record Loops(Loop events, Loop promoter, RecurringDispatcher recurring, Loop recorder, ManualLeases leases) {

	}

}
