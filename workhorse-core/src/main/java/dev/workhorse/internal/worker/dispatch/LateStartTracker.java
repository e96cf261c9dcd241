package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.attempt.Attempt;

/**
 * Tells the claimer of a queue with a rate limit when handlers start late.
 */
final class LateStartTracker {

	private final QueueDispatcher dispatcher;

	LateStartTracker(QueueDispatcher dispatcher) {
		this.dispatcher = dispatcher;
	}

	/**
	 * In a queue with a rate limit, track when each handler is really called. If that is
	 * well after the claim, the job counts against the rate limit from the call instead
	 * of from the claim.
	 */
	void track(List<Attempt> attempts, long sentAt) {
		if (this.dispatcher.claimer().hasRateLimit() && attempts.get(0).job().limited() != null) {
			attempts.forEach((attempt) -> attempt.onHandlerCall(() -> noteLateHandlerStart(attempt, sentAt)));
		}
	}

	/**
	 * If a handler is called well after its job's claim, count the job against the rate
	 * limit from the time of the call.
	 */
	private void noteLateHandlerStart(Attempt started, long sentAt) {
		Duration sinceClaim = Duration.ofNanos(NodeClock.nanos() - sentAt);
		if (this.dispatcher.claimer()
			.lateStarts()
			.noteStartIfLate(Objects.requireNonNull(started.job().limited()), sinceClaim)) {
			this.dispatcher.wake();
		}
	}

}
