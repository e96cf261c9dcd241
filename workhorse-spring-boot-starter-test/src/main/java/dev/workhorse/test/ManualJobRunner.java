package dev.workhorse.test;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.handler.StepMismatchException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.ListedPause;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.PartPause;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.runtime.JobRun;
import dev.workhorse.runtime.Workhorse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs jobs for a {@link JobTester}, and reports where a real worker would have behaved
 * differently.
 */
final class ManualJobRunner {

	private static final Logger logger = LoggerFactory.getLogger(JobTester.class);

	/**
	 * The limit on job runs in one call. Reaching it suggests jobs that enqueue each
	 * other forever.
	 */
	private static final int MAX_RUNS_PER_CALL = 5_000;

	private final Workhorse workhorse;

	private final TestJobStores stores;

	private final TestTransaction transaction;

	private final QueueSettingsCheck queueSettingsCheck;

	private final WorkerDifferenceReporter differenceReporter;

	ManualJobRunner(Workhorse workhorse, TestJobStores stores, TestTransaction transaction,
			QueueSettingsCheck queueSettingsCheck, WorkerDifferenceReporter differenceReporter) {
		this.workhorse = workhorse;
		this.stores = stores;
		this.transaction = transaction;
		this.queueSettingsCheck = queueSettingsCheck;
		this.differenceReporter = differenceReporter;
	}

	/**
	 * Run a callback under the conditions that a handler has on a real worker, such as no
	 * active transaction. Call the other methods of this class only from inside the
	 * callback.
	 */
	int runAsWorker(IntSupplier work) {
		if (this.stores.hasWorkers()) {
			throw new IllegalStateException(
					"Worker threads run the jobs of this test; wait for them with awaitDone(), or "
							+ "leave out @AutoConfigureWorkhorse(workers = true)");
		}
		return this.transaction.run(this.stores.bindToCurrentStore(this.workhorse, CrashRun.propagateTo(work)));
	}

	/**
	 * Run due jobs and advance the clock, until the clock has reached {@code end} and no
	 * job is due.
	 */
	int runUntil(Instant end, Consumer<JobRun> check) {
		Set<String> reported = new HashSet<>();
		int runs = 0;
		while (true) {
			JobRun run = this.workhorse.runNext().orElse(null);
			if (run != null) {
				this.queueSettingsCheck.findDifferenceFromWorker(run.jobId())
					.filter(reported::add)
					.ifPresent(this.differenceReporter::report);
				warnOfUnreadSignals(run);
				check.accept(run);
				if (isHeld(run)) {
					// Only other code ends a hold, and none is deployed during this call.
					this.stores.current().postponeBeyond(run.jobId(), end);
				}
				runs++;
				if (runs >= MAX_RUNS_PER_CALL) {
					throw new IllegalStateException("Jobs are still due after %,d of them have run; the last one was %s"
						.formatted(runs, details(run.jobId()).type()));
				}
			}
			else if (this.stores.now().isBefore(end)) {
				this.stores.current().advanceClockToNextDue(end);
			}
			else {
				warnOfUnhandledJobs();
				return runs;
			}
		}
	}

	/**
	 * Whether the job was postponed because its handler does not match its stored steps.
	 */
	static boolean isHeld(JobRun run) {
		Throwable error = run.error();
		return error instanceof RetryLaterException && error.getCause() instanceof StepMismatchException;
	}

	// Warns about signals that were sent to a job, but that it never read before it
	// succeeded. This does not fail even a strict test, because a real worker leaves such
	// signals unread too.
	private void warnOfUnreadSignals(JobRun run) {
		UnreadSignals.describe(this.workhorse, run.jobId())
			.ifPresent(
					(unread) -> logger.warn("{}; a signal that comes after the last wait is still accepted", unread));
	}

	private void warnOfUnhandledJobs() {
		Set<String> handled = Internals.of(this.workhorse).workerStatus().types();
		Internals.of(this.workhorse)
			.jobs()
			.unhandledTypes()
			.stream()
			.filter((due) -> !handled.contains(due.type()))
			.forEach((due) -> logger.warn("Job '{}' is due, but this test has no @JobHandler for it, only for {}",
					due.type(), handled));
	}

	JobRun run(UUID jobId) {
		JobRun run = runNow(jobId);
		warnOfUnreadSignals(run);
		this.queueSettingsCheck.findDifferenceFromWorker(jobId).ifPresent(this.differenceReporter::report);
		return run;
	}

	/**
	 * Call a handler once, and leave no job behind.
	 */
	void callHandler(String type, @Nullable Object payload, Consumer<JobRun> check) {
		UUID jobId = this.workhorse.queue().enqueue(type, payload, EnqueueOptions.withoutKey());
		try {
			if (!this.differenceReporter.failsOnDifference()) {
				// Let the job see events that the test emitted earlier. The job exists
				// only during this call, so the test has no chance to emit them later.
				this.stores.current().makeEarlierEventsVisible(jobId);
			}
			JobRun run = runNow(jobId);
			warnOfUnreadSignals(run);
			check.accept(run);
			boolean failed = isHeld(run) || (run.error() != null && !(run.error() instanceof RetryLaterException));
			if (!failed && details(jobId).finishedAt() == null) {
				this.differenceReporter.report(
						"The handler of '%s' stopped to sleep, wait or retry later, and the rest of it did not run; enqueue the job and call advance(duration)"
							.formatted(type));
			}
		}
		finally {
			this.stores.current().deleteJob(jobId);
		}
	}

	private JobRun runNow(UUID jobId) {
		return this.workhorse.run(jobId).or(() -> {
			this.workhorse.jobs().runNow(jobId, new Audit("test", "run"));
			return this.workhorse.run(jobId);
		}).orElseThrow(() -> cannotRun(jobId));
	}

	private IllegalStateException cannotRun(UUID jobId) {
		JobDetails job = details(jobId);
		for (QueuePause pause : this.workhorse.jobs().pauses()) {
			if (pause.queue().equals(job.queue()) && job.finishedAt() == null) {
				return new IllegalStateException(
						"Job %s cannot run: queue '%s' is paused by %s (%s); call advance(duration), or resume the queue"
							.formatted(jobId, job.queue(), pause.by(), pause.reason()));
			}
		}
		List<UUID> covering = this.stores.current().partPausesOf(jobId);
		for (PartPause pause : this.workhorse.jobs().partPauses().list()) {
			if (covering.contains(ListedPause.idOf(pause))) {
				return new IllegalStateException(
						"Job %s cannot run: %s is paused by %s (%s); %sresume it with partPauses().resume(part, audit)"
							.formatted(jobId, pause.part(), pause.by(), pause.reason(),
									(pause.until() != null) ? "call advance(duration), or " : ""));
			}
		}
		boolean handled = Internals.of(this.workhorse).workerStatus().types().contains(job.type());
		return new IllegalStateException((handled) ? "Job %s cannot run: it is %s".formatted(jobId, job.state().label())
				: "No @JobHandler for '%s' in this test; slices need an @Import of the bean that has it"
					.formatted(job.type()));
	}

	JobDetails details(UUID jobId) {
		return this.workhorse.jobs()
			.find(jobId)
			.orElseThrow(() -> new IllegalArgumentException("There is no job " + jobId));
	}

}
