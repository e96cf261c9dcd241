package dev.workhorse.internal.worker;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.worker.recording.ResultRecorder;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;

/**
 * The places where a node blocks a thread for seconds. Skipping such a wait moves the
 * node's clock whenever a thread is there.
 */
public enum Waits {

	/** A handler waits until its effect is stored. */
	EFFECT("dev.workhorse.internal.durable.EffectWriter", Duration.ofSeconds(2)),

	/** A transactional handler waits for the lock on its job before it commits. */
	COMMIT("dev.workhorse.internal.worker.recording.RunLocks", Duration.ofSeconds(1)),

	/** An abort or an interrupt waits for the lock on a running job. */
	ABORT("dev.workhorse.internal.operations.control.AttemptLocks", Duration.ofSeconds(2)),

	/** A worker stops. */
	STOP(WorkerPool.class.getName(), Duration.ofSeconds(2));

	/** How long a stop waits for results after its grace period. */
	public static final Duration WAIT_FOR_RESULTS = Duration.ofSeconds(4);

	private static final Duration FIRST_PAUSE = Duration.ofMillis(100);

	private final String waiter;

	private final Duration length;

	Waits(String waiter, Duration length) {
		this.waiter = waiter;
		this.length = length;
	}

	/**
	 * Skip waits until a condition holds. The pauses between the moves grow, so that no
	 * lease ends on a slow machine.
	 */
	public void skipUntil(BooleanSupplier condition) {
		long[] pause = { FIRST_PAUSE.toNanos() };
		long[] next = { System.nanoTime() };
		Polling.await("the end of the waits in " + this.waiter).until(() -> {
			boolean due = System.nanoTime() - next[0] >= 0 && countThreads() > 0;
			if (condition.getAsBoolean()) {
				return true;
			}
			if (due) {
				Loops.advance(this.length, List.of());
				next[0] = System.nanoTime() + pause[0];
				pause[0] += pause[0] / 2;
			}
			return false;
		});
	}

	/**
	 * Run an action on this thread, and skip waits meanwhile.
	 */
	public void skipDuring(Runnable action) {
		CompletableFuture<Void> ended = new CompletableFuture<>();
		CompletableFuture<Void> skipping = CompletableFuture.runAsync(() -> skipUntil(ended::isDone));
		try {
			action.run();
		}
		finally {
			ended.complete(null);
			skipping.join();
		}
	}

	/**
	 * Wait until so many threads wait here, for a test that moves the clock itself.
	 */
	public void awaitThreads(int count) {
		Polling.await("threads in " + this.waiter).until(() -> countThreads() >= count);
	}

	/**
	 * Stop a node without a grace period. If the node owns attempts but no thread records
	 * results, as on a manual node, skip its wait for them.
	 */
	public static void stop(Workhorse node) {
		if (!Internals.of(node).isRunning() || !waitsInVain(Loops.of(node))) {
			node.stop(Duration.ZERO);
			return;
		}
		CompletableFuture<Void> stop = CompletableFuture.runAsync(() -> node.stop(Duration.ZERO));
		Polling.await("the stop").until(() -> stop.isDone() || STOP.countThreads() > 0);
		Loops.advance(WAIT_FOR_RESULTS, List.of());
		stop.join();
	}

	private static boolean waitsInVain(Loops node) {
		return !node.parts().owned().all().isEmpty() && !node.loop(ResultRecorder.class).isRunning();
	}

	private long countThreads() {
		return Thread.getAllStackTraces()
			.values()
			.stream()
			.filter((stack) -> Arrays.stream(stack).anyMatch((frame) -> frame.getClassName().equals(this.waiter)))
			.count();
	}

}
