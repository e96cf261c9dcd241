package dev.workhorse.internal.worker.call;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.internal.worker.attempt.RetryDecision;
import dev.workhorse.internal.worker.attempt.ThreadState;
import dev.workhorse.internal.worker.attempt.ThreadState.LogScope;
import dev.workhorse.internal.worker.recording.HeldAttempts;
import dev.workhorse.internal.worker.recording.ResultRecorder;
import dev.workhorse.observation.AttemptOutcome;
import dev.workhorse.observation.WorkhorseListener.AttemptStarted;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs several attempts in one call of a batch handler, under the shortest of their
 * timeouts. An attempt that cannot start fails alone, before the call.
 */
public final class BatchRunner {

	private static final Logger logger = LoggerFactory.getLogger(BatchRunner.class);

	private final HandlerRunner handlerRunner;

	private final HeldAttempts held;

	private final ResultRecorder recorder;

	private final Listeners listeners;

	private final ScheduledExecutorService timer;

	private final CallReports reports;

	BatchRunner(HandlerRunner handlerRunner, HeldAttempts held, ResultRecorder recorder, Listeners listeners,
			ScheduledExecutorService timer, CallReports reports) {
		this.reports = reports;
		this.handlerRunner = handlerRunner;
		this.held = held;
		this.recorder = recorder;
		this.listeners = listeners;
		this.timer = timer;
	}

	/**
	 * Run a batch on this thread, and release the jobs beyond its budget.
	 * @return whether the handler was called
	 */
	public boolean run(List<Attempt> attempts, BatchBudget budget) {
		LogScope logScope = ThreadState.logWith(ThreadState.batchLogContext(attempts.get(0)));
		try {
			BatchResults results = new BatchResults(budget, this.recorder);
			List<BatchItem> items = begin(attempts, budget, results);
			if (!items.isEmpty()) {
				call(new BatchCall(items, results));
			}
			return !items.isEmpty();
		}
		finally {
			logScope.close();
		}
	}

	private List<BatchItem> begin(List<Attempt> attempts, BatchBudget budget, BatchResults results) {
		List<BatchItem> items = new ArrayList<>();
		long bytes = 0;
		for (Attempt attempt : attempts) {
			if (bytes >= budget.bytes()) {
				attempt.release();
			}
			else if (attempt.stage().begin()) {
				AttemptStarted started = new AttemptStarted(attempt.jobId(), attempt.queue(), attempt.type(),
						attempt.attempt(), attempt.job().origin().overdue().plus(attempt.sinceClaim()));
				this.listeners.tell((listener) -> listener.onAttemptStart(started));
				BatchItem item = read(attempt, results);
				if (item != null) {
					items.add(item);
					bytes += attempt.payloadLength();
				}
			}
		}
		if (!items.isEmpty()) {
			budget.used(items.size(), bytes);
		}
		return items;
	}

	private @Nullable BatchItem read(Attempt attempt, BatchResults results) {
		AttemptResult failure = HandlerRunner.refuse(attempt);
		if (failure == null) {
			try {
				this.handlerRunner.fetchPayload(attempt);
				return new BatchItem(attempt, results);
			}
			catch (Throwable ex) {
				failure = RetryDecision.after(ex, attempt, Duration.ZERO);
			}
		}
		attempt.stage().handlerReturned();
		if (attempt.stage().end()) {
			if (attempt.isProbe()) {
				this.reports.returned(attempt, false, List.of(failure));
			}
			this.recorder.record(failure);
		}
		return null;
	}

	private void call(BatchCall call) {
		List<Attempt> attempts = call.attempts();
		Attempt first = attempts.get(0);
		this.listeners.tell((listener) -> listener.onBatch(first.queue(), first.type(), attempts.size()));
		attempts.forEach((attempt) -> attempt.enterBatch(attempts));
		Duration timeout = attempts.stream()
			.map(Attempt::executionTimeout)
			.filter(Objects::nonNull)
			.min(Duration::compareTo)
			.orElse(null);
		Future<?> timeoutTask = (timeout != null) ? after(timeout, first, () -> timeOut(attempts, timeout)) : null;
		try {
			this.handlerRunner.run(call);
		}
		finally {
			attempts.forEach(Attempt::leaveThread);
			attempts.forEach(Attempt::handlerReturned);
			if (timeoutTask != null) {
				timeoutTask.cancel(false);
			}
		}
		List<AttemptResult> results = call.end();
		if (attempts.stream().noneMatch((each) -> each.stage().wasCutShort())) {
			boolean succeeded = attempts.stream().anyMatch((each) -> each.stage().isCommitted())
					|| results.stream().anyMatch((result) -> result.outcome() == AttemptOutcome.SUCCEEDED);
			this.reports.returned(first, succeeded, results);
		}
		this.recorder.recordTogether(results);
		// also reports the return of attempts that were cut short
		this.recorder.wake();
		if (timeout != null) {
			Duration late = call.duration().minus(timeout);
			attempts.stream()
				.filter((each) -> each.stage().hasTimedOut())
				.findFirst()
				.ifPresent((attempt) -> this.listeners
					.tell((listener) -> listener.onLateReturn(attempt.jobId(), attempt.queue(), attempt.type(), late)));
		}
	}

	private void timeOut(List<Attempt> attempts, Duration timeout) {
		// All end before the interrupt, or a handler that returns would complete the
		// rest.
		List<Attempt> timedOut = new ArrayList<>();
		for (Attempt attempt : attempts) {
			if (attempt.stage().timeOut()) {
				timedOut.add(attempt);
			}
		}
		if (timedOut.isEmpty()) {
			return;
		}
		Attempt first = timedOut.get(0);
		this.listeners.tell((listener) -> listener.onTimeout(first.jobId(), first.queue(), first.type()));
		TimeoutException error = new TimeoutException("The batch handler did not return within " + timeout);
		List<AttemptResult> results = timedOut.stream()
			.map((attempt) -> RetryDecision.after(error, attempt, timeout))
			.toList();
		this.reports.countFailure(results);
		this.recorder.recordTogether(results);
		first.thread().interrupt();
		Future<?> unused = after(AttemptRunner.INTERRUPTED, first, () -> {
			if (first.thread().isEntered()) {
				attempts.forEach(this.held.lingering()::blocked);
				logger.warn(
						"The batch handler of '{}' ignored its interrupt and keeps its slot in queue '{}' until it returns",
						first.type(), first.queue());
			}
		});
	}

	private Future<?> after(Duration delay, Attempt attempt, Runnable action) {
		return this.timer.schedule(() -> ThreadState.logAs(attempt, action), delay.toNanos(), TimeUnit.NANOSECONDS);
	}

}
