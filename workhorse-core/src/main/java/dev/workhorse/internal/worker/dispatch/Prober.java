package dev.workhorse.internal.worker.dispatch;

import java.util.List;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.call.AttemptRunner;
import dev.workhorse.internal.worker.pause.Breaker;

/**
 * Claims the probes of a queue whose circuit breaker is open.
 */
final class Prober {

	private final QueueDispatcher dispatcher;

	private final DispatchedJobs dispatched;

	private final AttemptRunner runner;

	private final Breaker breaker;

	Prober(QueueDispatcher dispatcher, DispatchedJobs dispatched, AttemptRunner runner) {
		this.dispatcher = dispatcher;
		this.dispatched = dispatched;
		this.runner = runner;
		this.breaker = dispatcher.breaker();
	}

	/**
	 * While the circuit breaker is open, claim one trial job (a probe) if it is time to
	 * test whether the queue works again.
	 */
	void claimIfDue() {
		if (this.breaker.isProbeDue() && this.dispatcher.freeSlotsOrDeficit() > 0) {
			long sentAt = NodeClock.nanos();
			this.dispatcher.claimer().claimProbe(this.breaker).ifPresent((job) -> {
				Attempt attempt = this.runner.acceptProbe(job);
				if (attempt.definition().batching() != null) {
					this.dispatched.addBatches(List.of(this.dispatcher.claimer().batches().newBatch(attempt)), sentAt);
				}
				else {
					this.dispatched.add(List.of(attempt), false, sentAt);
				}
			});
		}
	}

}
