package dev.workhorse.internal.worker.dispatch;

import java.util.List;
import java.util.Map;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.wakeup.FreeSlot;
import dev.workhorse.internal.worker.recording.ResultRecorder;
import org.jspecify.annotations.Nullable;

/**
 * Lends slots to requests while the worker reaches its database. Requests have
 * connections of their own, so they could otherwise go on starting jobs whose leases and
 * results the worker cannot store.
 *
 * @param dispatchers the dispatchers, by queue
 * @param recorder stores the results
 * @param loops the loops that use the worker's connections even while it is idle
 */
public record SlotLender(Map<String, QueueDispatcher> dispatchers, ResultRecorder recorder, List<Loop> loops) {

	public @Nullable FreeSlot lendSlot(FreeSlot.NewJob job) {
		QueueDispatcher dispatcher = this.dispatchers.get(job.definition().queue());
		return (dispatcher != null && this.recorder.keepsUp() && this.loops.stream().noneMatch(Loop::isFailing))
				? dispatcher.lend(job) : null;
	}

}
