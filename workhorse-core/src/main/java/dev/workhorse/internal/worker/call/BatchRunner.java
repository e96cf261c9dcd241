package dev.workhorse.internal.worker.call;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.internal.worker.attempt.RetryDecision;
import dev.workhorse.internal.worker.attempt.ThreadState;
import dev.workhorse.internal.worker.attempt.ThreadState.LogScope;
import dev.workhorse.internal.worker.recording.ResultRecorder;
import org.jspecify.annotations.Nullable;

/**
 * Runs several attempts in one call of a batch handler. An attempt that cannot start
 * fails alone, before the call.
 */
public final class BatchRunner {

	private final HandlerInvoker invoker;

	private final CallSupervisor calls;

	private final ResultRecorder recorder;

	private final Listeners listeners;

	BatchRunner(HandlerInvoker invoker, CallSupervisor calls, ResultRecorder recorder, Listeners listeners) {
		this.invoker = invoker;
		this.calls = calls;
		this.recorder = recorder;
		this.listeners = listeners;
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
				call(this.invoker.newCall(items, results));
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
				this.calls.announceStart(attempt);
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
		AttemptResult failure = HandlerInvoker.refuse(attempt);
		if (failure == null) {
			try {
				this.invoker.fetchPayload(attempt);
				return new BatchItem(attempt, results);
			}
			catch (Throwable ex) {
				failure = RetryDecision.after(ex, attempt, Duration.ZERO);
			}
		}
		attempt.stage().handlerReturned();
		if (attempt.stage().end()) {
			this.calls.record(List.of(attempt), List.of(failure));
		}
		return null;
	}

	private void call(BatchCall call) {
		List<Attempt> attempts = call.attempts();
		Attempt first = attempts.get(0);
		this.listeners.tell((listener) -> listener.onBatch(first.queue(), first.type(), attempts.size()));
		this.calls.run(attempts, call);
	}

}
