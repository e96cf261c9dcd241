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
	 * Run a batch on this thread. Jobs whose payloads exceed the batch's memory budget
	 * are returned to the queue.
	 * @return whether the handler was called
	 */
	public boolean run(List<Attempt> attempts, BatchBudget budget) {
		LogScope logScope = ThreadState.logWith(ThreadState.batchLogContext(attempts.get(0)));
		try {
			return this.calls.run(() -> beginCall(attempts, budget));
		}
		finally {
			logScope.close();
		}
	}

	private @Nullable BatchCall beginCall(List<Attempt> attempts, BatchBudget budget) {
		BatchResults results = new BatchResults(budget, this.recorder);
		List<BatchItem> items = beginItems(attempts, budget, results);
		if (items.isEmpty()) {
			return null;
		}
		BatchCall call = this.invoker.newCall(items, results);
		Attempt first = items.get(0).attempt();
		this.listeners.tell((listener) -> listener.onBatch(first.queue(), first.type(), items.size()));
		return call;
	}

	private List<BatchItem> beginItems(List<Attempt> attempts, BatchBudget budget, BatchResults results) {
		List<BatchItem> items = new ArrayList<>();
		long bytes = 0;
		for (Attempt attempt : attempts) {
			if (bytes >= budget.maxPayloadBytes()) {
				attempt.release();
			}
			else if (this.calls.begin(attempt)) {
				BatchItem item = toItem(attempt, results);
				if (item != null) {
					items.add(item);
					bytes += attempt.payload().length();
				}
			}
		}
		if (!items.isEmpty()) {
			budget.adaptToPayloadSize(items.size(), bytes);
		}
		return items;
	}

	private @Nullable BatchItem toItem(Attempt attempt, BatchResults results) {
		AttemptResult failure = HandlerInvoker.failureIfNotRunnable(attempt);
		if (failure == null) {
			try {
				this.invoker.fetchPayload(attempt);
				return new BatchItem(attempt, results);
			}
			catch (Throwable ex) {
				failure = RetryDecision.resultOfFailure(ex, attempt, Duration.ZERO);
			}
		}
		attempt.stage().handlerReturned();
		if (attempt.stage().end()) {
			this.calls.record(List.of(attempt), List.of(failure));
		}
		return null;
	}

}
