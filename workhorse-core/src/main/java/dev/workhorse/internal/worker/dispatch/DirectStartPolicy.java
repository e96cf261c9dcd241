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
 * Decides whether a request may claim its own job. The job, the worker and the queue must
 * all allow a direct start. {@link LentSlots} then lends a slot if one is free.
 *
 * @param dispatchers the dispatchers, by queue
 * @param recorder stores the results
 * @param loops the loops that use the worker's connections even while it is idle
 */
public record DirectStartPolicy(Map<String, QueueDispatcher> dispatchers, ResultRecorder recorder, List<Loop> loops) {

	/** A direct start sends the payload back, and the request waits for that transfer. */
	private static final int LONGEST_RETURNED_PAYLOAD = 8 * 1024;

	public @Nullable FreeSlot lendSlot(FreeSlot.NewJob job) {
		QueueDispatcher dispatcher = this.dispatchers.get(job.definition().queue());
		return (dispatcher != null) ? lendSlot(job, dispatcher, this::workerAllows) : null;
	}

	static @Nullable FreeSlot lendSlot(FreeSlot.NewJob job, QueueDispatcher dispatcher, BooleanSupplier workerAllows) {
		if (!jobAllows(job) || !workerAllows.getAsBoolean() || !queueAllows(dispatcher)) {
			return null;
		}
		JobClaimer claimer = dispatcher.claimer();
		return (claimer.isPlain() && claimer.isRepeatable(job.definition().type()))
				? dispatcher.lentSlots().lend(job, claimer.direct()) : null;
	}

	private static boolean jobAllows(FreeSlot.NewJob newJob) {
		JobDefinition job = newJob.definition();
		Duration delay = job.options().delay();
		boolean due = job.runAt() == null && (delay == null || delay.toMillis() == 0);
		// Otherwise a later request, or the caller's transaction, could change the job
		// after its claim.
		boolean unchangeable = (newJob.keyMode() == null || newJob.keyMode() == RequestMode.IDEMPOTENCY)
				&& newJob.autoCommit();
		// If this node dies with the caller, a job with one attempt would never run.
		boolean repeatable = job.options().maxAttempts() > 1;
		return due && unchangeable && repeatable && job.options().deadline() == null && job.concurrencyKey() == null
				&& job.payload().length() <= LONGEST_RETURNED_PAYLOAD;
	}

	/**
	 * Whether the worker reaches its database. Requests use other connections, so they
	 * could otherwise keep starting jobs whose leases and results cannot be stored.
	 */
	private boolean workerAllows() {
		return this.recorder.keepsUp() && this.loops.stream().noneMatch(Loop::isFailing);
	}

	/**
	 * Whether the queue runs normally, and no earlier job or other store needs the slot.
	 */
	private static boolean queueAllows(QueueDispatcher dispatcher) {
		return !dispatcher.state().mayHaveBacklog() && !dispatcher.isFailing() && dispatcher.hasCurrentLimits()
				&& dispatcher.breaker().isFullyClosed() && !dispatcher.nodeSlots().areInDemand();
	}

}
