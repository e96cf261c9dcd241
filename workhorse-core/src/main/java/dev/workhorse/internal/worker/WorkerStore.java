package dev.workhorse.internal.worker;

import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.recurring.RecurringDispatcher;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.internal.worker.recording.FailureLog;

/**
 * The job store that a worker serves.
 *
 * @param jdbc runs statements on the worker's own connections
 * @param recurring creates the jobs of recurring jobs
 * @param wakeUps announces new work
 * @param listeners the listeners for metrics and other observations
 * @param failures logs failed attempts and dead letters
 * @param awaited whether a caller on this node waits for the result of a job
 * @param loops the store's loops that do not belong to the worker
 */
public record WorkerStore(SchemaJdbc jdbc, RecurringDispatcher recurring, WakeUps wakeUps, Listeners listeners,
		FailureLog failures, Predicate<UUID> awaited, List<Loop> loops) {
}
