package dev.workhorse.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.operations.attention.IssueLog;
import dev.workhorse.internal.recurring.RecurringDispatcher;
import dev.workhorse.internal.worker.dispatch.QueueDispatcher;
import dev.workhorse.internal.worker.lease.Heartbeat;
import dev.workhorse.internal.worker.poll.EventDispatcher;
import dev.workhorse.internal.worker.poll.JobPromoter;
import dev.workhorse.internal.worker.recording.ResultRecorder;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Polling;
import org.awaitility.core.ConditionFactory;

/**
 * Worker nodes that are wired as in production. A test moves their time and wakes their
 * loops, so it never waits for an interval. Their issue logs are stopped, because they
 * would read the issues while the clock jumps.
 */
public final class SteppedWorkers implements AutoCloseable {

	private final List<Workhorse> nodes = new ArrayList<>();

	private final AtomicInteger blockedHandlers = new AtomicInteger();

	private final DatabaseClock clock;

	public SteppedWorkers(DatabaseClock clock) {
		this.clock = clock;
	}

	public Workhorse start(WorkhorseBuilder builder) {
		Workhorse node = builder.build();
		node.start();
		this.nodes.add(node);
		loops(IssueLog.class).forEach((log) -> log.stop(System.nanoTime() + Duration.ofMinutes(1).toNanos()));
		step(Heartbeat.class);
		return node;
	}

	public void stopOldest() {
		this.nodes.remove(0).stop(Duration.ZERO);
	}

	/**
	 * Let a handler wait in a call that the test ends. {@link #work()} does not wait for
	 * this handler.
	 */
	public void blockIn(Callable<?> call) throws Exception {
		this.blockedHandlers.incrementAndGet();
		try {
			call.call();
		}
		finally {
			this.blockedHandlers.decrementAndGet();
		}
	}

	/**
	 * Move the clocks of the database and the nodes, and do the work that becomes due.
	 */
	public void pass(Duration time) {
		this.clock.advance(time);
		NodeClock.advance(time);
		loops(Loop.class).forEach((loop) -> loop.wake(loop.overdue().negated().minus(time)));
		work();
	}

	/**
	 * Take the jobs that are due through one attempt.
	 */
	public void work() {
		step(Heartbeat.class);
		step(RecurringDispatcher.class);
		step(EventDispatcher.class);
		loops(JobPromoter.class).forEach(SteppedWorkers::poll);
		dispatchers().forEach(SteppedWorkers::step);
		await("the handlers").until(() -> busyThreads() <= this.blockedHandlers.get());
		step(ResultRecorder.class);
	}

	public void maintain() {
		loops(Maintenance.class).forEach(Maintenance::run);
	}

	public void step(Class<? extends Loop> type) {
		loops(type).forEach(SteppedWorkers::step);
	}

	// Waits for two rounds, because the first may have begun before the call.
	private static void step(Loop loop) {
		awaitRound(loop);
		awaitRound(loop);
	}

	private static void awaitRound(Loop loop) {
		long before = loop.rounds();
		loop.wake();
		await("a round of " + loop).until(() -> loop.rounds() > before);
	}

	private static void poll(JobPromoter promoter) {
		long start = NodeClock.nanos();
		await("a poll").until(() -> {
			Duration sinceStart = Duration.ofNanos(NodeClock.nanos() - start);
			Duration sincePoll = promoter.sincePoll();
			boolean polled = sincePoll != null && sincePoll.compareTo(sinceStart) < 0;
			if (!polled) {
				promoter.makePollDue();
				promoter.wake();
			}
			return polled;
		});
	}

	// Also counts the threads that have been given a job, but have not begun it yet.
	private int busyThreads() {
		return dispatchers()
			.mapToInt((dispatcher) -> (dispatcher.freeSlots() > 0) ? dispatcher.inFlight() : dispatcher.busyThreads())
			.sum();
	}

	private Stream<QueueDispatcher> dispatchers() {
		return this.nodes.stream().flatMap((node) -> node.parts().dispatchers().values().stream());
	}

	private <T extends Loop> Stream<T> loops(Class<T> type) {
		return this.nodes.stream()
			.flatMap((node) -> node.parts().loops().stream())
			.filter(type::isInstance)
			.map(type::cast);
	}

	private static ConditionFactory await(String description) {
		return Polling.await(description).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(2));
	}

	@Override
	public void close() {
		while (!this.nodes.isEmpty()) {
			stopOldest();
		}
	}

}
