package dev.workhorse.internal.worker;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

import dev.workhorse.internal.loop.Deadline;
import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.dispatch.QueueDispatcher;
import dev.workhorse.internal.worker.lease.ManualLeases;
import dev.workhorse.internal.worker.recording.OwnedAttempts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the worker of one job store, as {@link WorkerPool#stop} describes.
 */
final class WorkerShutdown {

	/** Applications may have configured the logger by this name. */
	private static final Logger logger = LoggerFactory.getLogger(WorkerPool.class);

	/** How long after the grace period a stop waits for the database to release jobs. */
	private static final Duration JOB_RELEASE_TIMEOUT = Duration.ofSeconds(4);

	/** How long a stop waits for interrupted handlers, and then for the loops. */
	private static final Duration FINAL_SHUTDOWN_WAIT = Duration.ofSeconds(2);

	/** The longest time that a stop takes after its grace period. */
	static final Duration MAX_STOP_AFTER_GRACE = JOB_RELEASE_TIMEOUT.plus(FINAL_SHUTDOWN_WAIT);

	private static final Duration AWAIT_POLL_INTERVAL = Duration.ofMillis(10);

	private final WorkerLoops loops;

	private final ManualLeases manualLeases;

	private final WorkerHealth health;

	private final OwnedAttempts ownedAttempts;

	private final WakeUps wakeUps;

	WorkerShutdown(WorkerLoops loops, ManualLeases manualLeases, WorkerHealth health, OwnedAttempts ownedAttempts,
			WakeUps wakeUps) {
		this.loops = loops;
		this.manualLeases = manualLeases;
		this.health = health;
		this.ownedAttempts = ownedAttempts;
		this.wakeUps = wakeUps;
	}

	void stop(Duration grace) {
		Deadline deadline = Deadline.after(grace);
		Deadline end = deadline.plus(MAX_STOP_AFTER_GRACE);
		this.health.markStopping();
		this.wakeUps.disconnectWorker();
		this.loops.dispatchers().values().forEach(QueueDispatcher::stop);
		this.loops.eventDispatcher().stop();
		this.loops.recurringDispatcher().stop();
		this.ownedAttempts.all().forEach(Attempt::release);
		long running = this.ownedAttempts.all().stream().filter((each) -> each.stage().hasBegun()).count();
		if (running > 0) {
			logger.info("Waiting up to {} for {} running jobs, then releasing them", grace, running);
		}
		Deadline patience = Deadline.after(JOB_RELEASE_TIMEOUT);
		this.loops.eventDispatcher().stop(patience.toNanoTime());
		this.loops.recurringDispatcher().stop(patience.toNanoTime());
		this.loops.dispatchers().values().forEach((dispatcher) -> dispatcher.stop(patience.toNanoTime()));
		await(this::areResultsRecorded, deadline);
		List<Attempt> left = this.ownedAttempts.all().stream().filter(Attempt::abandon).toList();
		if (!left.isEmpty()) {
			logger.warn("Releasing {} jobs that did not finish within {}; to let them finish, raise "
					+ "workhorse.worker.shutdown-grace", left.size(), grace);
		}
		await(this::areResultsRecorded, deadline.plus(JOB_RELEASE_TIMEOUT));
		this.loops.dispatchers().values().forEach(QueueDispatcher::interrupt);
		await(() -> this.health.claimedJobsByQueue().values().stream().allMatch((jobs) -> jobs == 0),
				end.atMostFromNow(FINAL_SHUTDOWN_WAIT));
		List<Loop> remaining = List.of(this.loops.promoter(), this.loops.prerequisiteWatcher(), this.loops.progress(),
				this.loops.recorder(), this.manualLeases);
		remaining.forEach(Loop::stop);
		Deadline stopped = end.atMostFromNow(FINAL_SHUTDOWN_WAIT);
		remaining.forEach((loop) -> loop.stop(stopped.toNanoTime()));
		this.loops.heartbeat().stop(end.atMostFromNow(FINAL_SHUTDOWN_WAIT).toNanoTime());
		this.ownedAttempts.failures().logSuppressedCounts(true);
	}

	private static void await(BooleanSupplier condition, Deadline deadline) {
		while (!condition.getAsBoolean() && !deadline.hasPassed() && !Thread.currentThread().isInterrupted()) {
			LockSupport.parkNanos(AWAIT_POLL_INTERVAL.toNanos());
		}
	}

	private boolean areResultsRecorded() {
		// A claim that was under way during the stop may have added attempts.
		this.ownedAttempts.all().forEach(Attempt::release);
		return this.ownedAttempts.all().isEmpty();
	}

}
