package dev.workhorse.internal.worker.call;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.json.ReadBack.Form;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.internal.worker.recording.FailureLog;
import dev.workhorse.internal.worker.recording.ResultRecorder;

/**
 * Bounds the results that one call of a batch handler keeps in memory.
 */
final class BatchResults {

	private static final Duration RESULT_BUFFER_RECHECK_INTERVAL = Duration.ofMillis(5);

	private final BatchBudget budget;

	private final ResultRecorder recorder;

	private final long start = NodeClock.nanos();

	private long resultBytesInMemory;

	private int resultCountInMemory;

	BatchResults(BatchBudget budget, ResultRecorder recorder) {
		this.budget = budget;
		this.recorder = recorder;
	}

	/**
	 * Reserve memory for a result until the handler call ends. The first result of a call
	 * is always accepted, whatever its size.
	 * @return whether it fits
	 */
	synchronized boolean tryReserveMemory(String result) {
		if (this.resultCountInMemory > 0 && this.resultBytesInMemory + result.length() > this.budget.maxResultBytes()) {
			return false;
		}
		this.resultBytesInMemory += result.length();
		this.resultCountInMemory++;
		return true;
	}

	/**
	 * Store a successful result now, instead of keeping it in memory until the handler
	 * returns. Blocks the handler while too many results wait to be written to the
	 * database.
	 */
	void recordNow(Attempt attempt, Form result) {
		if (attempt.stage().end()) {
			this.recorder.record(AttemptResult.returned(attempt, result, duration()));
		}
		while (this.recorder.isByteLimitReached() && !Thread.currentThread().isInterrupted()) {
			LockSupport.parkNanos(RESULT_BUFFER_RECHECK_INTERVAL.toNanos());
		}
	}

	/**
	 * Create the error for a result that does not fit into memory, and cannot be recorded
	 * before its transaction commits. Later batches are made small enough.
	 */
	synchronized InvalidRequestException resultTooLargeError(String result) {
		this.budget.resultsOverflowed(this.resultCountInMemory);
		return new InvalidRequestException("result",
				"within the %,d bytes that one transaction of a batch can return on this heap (lower 'batch', or return less)"
					.formatted(this.budget.maxResultBytes()),
				"%,d bytes after %,d".formatted(result.length(), this.resultBytesInMemory));
	}

	/**
	 * Tell the budget how large the results of this call were.
	 */
	synchronized void reportSizesToBudget() {
		if (this.resultCountInMemory > 0) {
			this.budget.adaptToResultSize(this.resultCountInMemory, this.resultBytesInMemory);
		}
	}

	/**
	 * The node's logger for failed attempts.
	 */
	FailureLog failures() {
		return this.recorder.failures();
	}

	/**
	 * How long the call has taken so far.
	 */
	Duration duration() {
		return Duration.ofNanos(NodeClock.nanos() - this.start);
	}

}
