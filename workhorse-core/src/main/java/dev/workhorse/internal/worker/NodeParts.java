package dev.workhorse.internal.worker;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.internal.worker.call.AttemptRunner;
import dev.workhorse.internal.worker.dispatch.QueueDispatcher;
import dev.workhorse.internal.worker.pause.QueuePauses;
import dev.workhorse.internal.worker.recording.OwnedAttempts;
import dev.workhorse.internal.worker.scan.OldSnapshot;

/**
 * Exposes the worker's parts for one job store, so that tests can run its loops step by
 * step.
 *
 * @param loops all loops of the store, whether or not they run
 * @param dispatchers the loops that claim, by queue
 * @param runner runs the attempts of claimed jobs
 * @param owned the attempts whose results are not recorded yet
 * @param pauses the paused queues and their circuit breakers
 * @param snapshot tracks whether a long transaction keeps vacuum from removing dead rows
 * @param timer runs the timeouts of handlers
 * @param wakeUps connects requests to the worker
 */
public record NodeParts(List<Loop> loops, Map<String, QueueDispatcher> dispatchers, AttemptRunner runner,
		OwnedAttempts owned, QueuePauses pauses, OldSnapshot snapshot, ScheduledExecutorService timer,
		WakeUps wakeUps) {
}
