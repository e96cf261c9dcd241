package dev.workhorse.internal.worker.dispatch;

import java.util.ArrayList;
import java.util.List;

import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.internal.worker.call.AttemptRunner;
import dev.workhorse.internal.worker.claim.Batch;

/**
 * Turns a dispatcher's claimed jobs into attempts and batches for the handler threads.
 */
final class JobHandOver {

	private final QueueDispatcher dispatcher;

	private final DispatchedJobs dispatched;

	private final AttemptRunner runner;

	JobHandOver(QueueDispatcher dispatcher, DispatchedJobs dispatched, AttemptRunner runner) {
		this.dispatcher = dispatcher;
		this.dispatched = dispatched;
		this.runner = runner;
	}

	/**
	 * Hand claimed jobs to the handler threads.
	 * @return how many threads they need; a batch needs one
	 */
	int execute(List<ClaimedJob> jobs, boolean ahead, long sentAt) {
		if (jobs.isEmpty()) {
			return 0;
		}
		List<Attempt> single = new ArrayList<>(jobs.size());
		List<Attempt> forBatches = new ArrayList<>();
		for (Attempt attempt : this.runner.accept(this.dispatcher.queue(), jobs)) {
			if (attempt.definition().batching() != null) {
				forBatches.add(attempt);
			}
			else {
				single.add(attempt);
			}
		}
		this.dispatched.add(single, ahead, sentAt);
		List<Batch> batches = this.dispatcher.claimer()
			.batches()
			.formBatches(forBatches, forBatches.size(), this.runner);
		this.dispatched.addBatches(batches, sentAt);
		if (this.dispatcher.claimer().parkFollowingJobs(jobs)) {
			this.dispatcher.wake();
		}
		return single.size() + batches.size();
	}

}
