package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

import dev.workhorse.internal.job.JobDefinition;
import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.wakeup.FreeSlot;
import dev.workhorse.internal.worker.claim.JobClaimer;
import dev.workhorse.internal.worker.recording.ResultRecorder;
import dev.workhorse.observation.RequestMode;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an enqueue call may claim the job that it inserts, so that the job
 * starts on this node at once (a direct start). The job, the worker and the queue must
 * all allow that. {@link LentSlots} then lets the call use a handler thread if one is
 * free.
 *
 * @param dispatchers the dispatchers, by queue
 * @param recorder stores the results
 * @param loops the loops that use the worker's connections even while it is idle
 */
public record DirectStartPolicy(Map<String, QueueDispatcher> dispatchers, ResultRecorder recorder, List<Loop> loops) {

	/**
	 * The longest payload of a job that an enqueue call may claim as it inserts the job.
	 * The database sends the payload of such a job back, and the call waits for that
	 * transfer.
	 */
	private static final int MAX_PAYLOAD_LENGTH = 8 * 1024;

	/**
	 * Offer a free handler thread to an enqueue call, so that its job starts on this node
	 * at once. Return {@code null} if the job must wait for an ordinary claim.
	 */
	public @Nullable FreeSlot lendSlot(FreeSlot.NewJob job) {
		QueueDispatcher dispatcher = this.dispatchers.get(job.definition().queue());
		return (dispatcher != null) ? lendSlot(job, dispatcher, this::workerAllows) : null;
	}

	/**
	 * Offer one of the dispatcher's free handler threads to an enqueue call if the job,
	 * the worker and the queue allow an immediate start. Otherwise return {@code null}.
	 */
	static @Nullable FreeSlot lendSlot(FreeSlot.NewJob job, QueueDispatcher dispatcher, BooleanSupplier workerAllows) {
		if (!jobAllows(job) || !workerAllows.getAsBoolean() || !queueAllows(dispatcher)) {
			return null;
		}
		JobClaimer claimer = dispatcher.claimer();
		return (claimer.claimsFirstReadyJobs() && claimer.isSafeToRerun(job.definition().type()))
				? dispatcher.lentSlots().lend(job, claimer.directClaims()) : null;
	}

	private static boolean jobAllows(FreeSlot.NewJob newJob) {
		JobDefinition job = newJob.definition();
		Duration delay = job.options().delay();
		boolean due = job.runAt() == null && (delay == null || delay.toMillis() == 0);
		// Only claim a job on insert if nothing can change it afterwards. With other key
		// modes, a later request could change the job after its claim, and so could the
		// caller's open transaction.
		boolean unchangeable = (newJob.keyMode() == null || newJob.keyMode() == RequestMode.IDEMPOTENCY)
				&& newJob.autoCommit();
		// A claim uses up an attempt. If this node died right after the enqueue call, a
		// job with only one attempt would never run.
		boolean repeatable = job.options().maxAttempts() > 1;
		return due && unchangeable && repeatable && job.options().deadline() == null && job.concurrencyKey() == null
				&& job.payload().length() <= MAX_PAYLOAD_LENGTH;
	}

	/**
	 * Whether the worker can currently reach its database. Enqueue calls use other
	 * connections, so without this check they could keep claiming and starting jobs whose
	 * lease renewals and results the worker cannot store.
	 */
	private boolean workerAllows() {
		return this.recorder.isRecordingPromptly() && this.loops.stream().noneMatch(Loop::isFailing);
	}

	/**
	 * Whether the queue lets a new job start at once: it runs normally, has no backlog of
	 * earlier jobs, and no other job store is about to claim for the same handler
	 * threads.
	 */
	private static boolean queueAllows(QueueDispatcher dispatcher) {
		return !dispatcher.state().mayHaveBacklog() && !dispatcher.isFailing() && dispatcher.hasCurrentLimits()
				&& dispatcher.breaker().isFullyClosed() && !dispatcher.nodeSlots().isPermitHeldOrAwaited();
	}

}
