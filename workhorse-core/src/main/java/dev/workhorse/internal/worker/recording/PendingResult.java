package dev.workhorse.internal.worker.recording;

import java.time.Duration;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import org.jspecify.annotations.Nullable;

/**
 * A result that waits to be recorded.
 *
 * @param result the result
 * @param error the attempt's exception, {@code null} for none
 * @param bytes the size of the result when it arrived; the progress of its attempt may
 * change later
 * @param refusals how many earlier results of the attempt the database has refused
 * @param dueAt when it must stop waiting for other results or a claim, in terms of
 * {@link NodeClock}
 */
record PendingResult(AttemptResult result, @Nullable Throwable error, long bytes, int refusals, long dueAt) {

	/** A larger result would delay the jobs of the claim that stores it. */
	private static final int MAX_CARRIED_BYTES = 16 * 1024;

	Lease lease() {
		return this.result.attempt().lease();
	}

	Duration untilDue() {
		return Duration.ofNanos(Math.max(0, this.dueAt - NodeClock.nanos()));
	}

	boolean mayBeCarried() {
		return this.bytes <= MAX_CARRIED_BYTES && PostgresAttempts.isPlainSuccess(this.result);
	}

}
