package dev.workhorse.internal.worker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import dev.workhorse.internal.link.PrerequisiteWatcher;
import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.recurring.RecurringDispatcher;
import dev.workhorse.internal.worker.dispatch.QueueDispatcher;
import dev.workhorse.internal.worker.lease.Heartbeat;
import dev.workhorse.internal.worker.poll.EventDispatcher;
import dev.workhorse.internal.worker.poll.JobPromoter;
import dev.workhorse.internal.worker.recording.ProgressWriter;
import dev.workhorse.internal.worker.recording.ResultRecorder;

/**
 * The background loops of a worker for one job store.
 *
 * @param dispatchers claim jobs, by queue
 * @param heartbeat renews leases
 * @param promoter polls, and makes due jobs ready
 * @param recorder stores results
 * @param progress stores the progress of handlers
 * @param prerequisiteWatcher checks the dependents of jobs that have ended
 * @param eventDispatcher delivers events
 * @param recurringDispatcher starts recurring jobs
 */
record WorkerLoops(Map<String, QueueDispatcher> dispatchers, Heartbeat heartbeat, JobPromoter promoter,
		ResultRecorder recorder, ProgressWriter progress, PrerequisiteWatcher prerequisiteWatcher,
		EventDispatcher eventDispatcher, RecurringDispatcher recurringDispatcher) {

	/**
	 * Return the loops without which the worker cannot run jobs: those that claim, send
	 * heartbeats, make due jobs ready and record results.
	 */
	List<Loop> essential() {
		List<Loop> loops = new ArrayList<>(this.dispatchers.values());
		loops.addAll(List.of(this.heartbeat, this.promoter, this.recorder));
		return loops;
	}

	List<Loop> all() {
		List<Loop> loops = new ArrayList<>(essential());
		loops.addAll(List.of(this.progress, this.prerequisiteWatcher, this.eventDispatcher, this.recurringDispatcher));
		return loops;
	}

}
