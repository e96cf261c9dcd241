package dev.workhorse.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Delayed;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.recurring.RecurringDispatcher;
import dev.workhorse.internal.worker.NodeParts;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.dispatch.SteppedQueue;
import dev.workhorse.internal.worker.lease.Heartbeat;
import dev.workhorse.internal.worker.poll.EventDispatcher;
import dev.workhorse.internal.worker.poll.JobPromoter;
import dev.workhorse.internal.worker.poll.QueueHintRouter;
import dev.workhorse.internal.worker.recording.ResultRecorder;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Polling;
import org.awaitility.core.ConditionFactory;

/**
 * Steps the loops of a node that is wired as in production, and moves its clock. The
 * loops of a {@code manual()} node run on the caller's thread. Those of any other node
 * are woken, and a step returns once they have finished a round that began after the
 * call.
 */
public final class Loops {

	private final NodeParts parts;

	private Loops(NodeParts parts) {
		this.parts = parts;
		Heartbeat heartbeat = loop(Heartbeat.class);
		if (!heartbeat.isRunning()) {
			heartbeat.assumeBeatenForWholeLease();
		}
	}

	/**
	 * Take the loops of a started node. With several stores, call it in one of them.
	 */
	public static Loops of(Workhorse node) {
		return new Loops(node.parts());
	}

	/**
	 * Start a node whose handlers time out on the given timer.
	 */
	public static Loops start(Workhorse node, ScheduledExecutorService timer) {
		node.start(() -> timer);
		return of(node);
	}

	public NodeParts parts() {
		return this.parts;
	}

	/**
	 * Let a manual node pass the hints of its own calls to its loops, as other nodes do.
	 */
	public Loops obeyOwnHints() {
		this.parts.wakeUps()
			.connectQueues(new QueueHintRouter(this.parts.dispatchers().values(), loop(JobPromoter.class),
					loop(EventDispatcher.class), loop(Heartbeat.class)));
		return this;
	}

	public <T extends Loop> T loop(Class<T> type) {
		return this.parts.loops().stream().filter(type::isInstance).map(type::cast).findFirst().orElseThrow();
	}

	public void step(Class<? extends Loop> type) {
		step(loop(type));
	}

	private static void step(Loop loop) {
		if (!loop.isRunning()) {
			loop.runOnce();
			return;
		}
		// the first of the two may have begun before the call
		long rounds = loop.rounds() + 2;
		await("a round of " + loop).until(() -> {
			boolean finished = loop.rounds() >= rounds;
			if (!finished) {
				loop.wake();
			}
			return finished;
		});
	}

	private static ConditionFactory await(String description) {
		return Polling.await(description).pollInterval(Duration.ofMillis(2));
	}

	/**
	 * Promote due jobs, read pauses and limits, cancel children and recover expired
	 * leases.
	 */
	public void poll() {
		JobPromoter promoter = loop(JobPromoter.class);
		if (!promoter.isRunning()) {
			promoter.makePollDue();
			promoter.runOnce();
			return;
		}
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

	/**
	 * Claim one job on a manual node, and leave it running in the database. To run it,
	 * claim it from the {@link #queue}.
	 */
	public List<UUID> claim(String queue) {
		return claim(queue, 1);
	}

	public List<UUID> claim(String queue, int slots) {
		return queue(queue).claimAndForget(slots);
	}

	public SteppedQueue queue(String queue) {
		return new SteppedQueue(this.parts, queue);
	}

	/**
	 * Claim what the dispatchers of all queues may claim, and hand it to the handler
	 * threads.
	 */
	public void dispatch() {
		this.parts.dispatchers().values().forEach(Loops::step);
	}

	public void heartbeat() {
		step(Heartbeat.class);
	}

	/**
	 * Run the handlers of claimed jobs on the caller's thread, and store their results.
	 */
	public void finish(List<Attempt> attempts) {
		attempts.forEach(this.parts.runner()::run);
		recordResults();
	}

	public void recordResults() {
		step(ResultRecorder.class);
	}

	/**
	 * Turn all pending events into jobs on a manual node.
	 */
	public void dispatchEvents() {
		boolean more = true;
		while (more) {
			more = loop(EventDispatcher.class).runOnce().isZero();
		}
	}

	public void fireSchedules() {
		step(RecurringDispatcher.class);
	}

	public Maintenance.Removed maintain() {
		return loop(Maintenance.class).run();
	}

	/**
	 * Move the node's clock. The database has a clock of its own.
	 */
	public void advance(Duration time) {
		advance(time, List.of(this));
	}

	/**
	 * Move the node's clock, and wait for a round of each loop that becomes due.
	 */
	public void advanceAndRun(Duration time) {
		Map<Loop, Long> rounds = this.parts.loops()
			.stream()
			.filter(Loop::isRunning)
			.collect(Collectors.toMap(Function.identity(), Loop::rounds));
		rounds.keySet().removeIf((loop) -> loop.overdue().plus(time).isNegative());
		advance(time);
		rounds.forEach((loop, before) -> await("a round of " + loop).until(() -> loop.rounds() > before));
	}

	/**
	 * Move the clock that the nodes of this JVM share, and shorten the waits of the given
	 * nodes' loops and timeouts by as much. Timeouts that are due run on this thread.
	 */
	public static void advance(Duration time, Collection<Loops> nodes) {
		NodeClock.advance(time);
		for (Loops node : nodes) {
			node.parts.loops().forEach((loop) -> loop.wake(loop.overdue().negated().minus(time)));
		}
		// the stores of a node share its timer
		nodes.stream().map((node) -> node.parts.timer()).distinct().forEach((timer) -> advance(time, timer));
	}

	private static void advance(Duration time, ScheduledExecutorService timer) {
		ScheduledThreadPoolExecutor executor = (ScheduledThreadPoolExecutor) timer;
		List<Runnable> tasks = new ArrayList<>(executor.getQueue());
		tasks.sort(Comparator.comparing(Delayed.class::cast));
		tasks.removeIf((task) -> !executor.remove(task));
		for (Runnable task : tasks) {
			long left = ((Delayed) task).getDelay(TimeUnit.NANOSECONDS) - time.toNanos();
			if (left > 0) {
				Future<?> unused = executor.schedule(task, left, TimeUnit.NANOSECONDS);
			}
			else {
				task.run();
			}
		}
	}

	/**
	 * Let time pass in the database and on nodes that stay healthy: they send each
	 * heartbeat on time, and poll after it.
	 */
	public static void pass(Duration time, DatabaseClock clock, Collection<Loops> nodes) {
		Duration beat = Collections.min(nodes.stream().map((node) -> node.loop(Heartbeat.class).interval()).toList());
		for (Duration left = time; left.compareTo(Duration.ZERO) > 0; left = left.minus(beat)) {
			Duration step = Collections.min(List.of(left, beat));
			clock.advance(step);
			advance(step, nodes);
			nodes.forEach(Loops::heartbeat);
			nodes.forEach(Loops::poll);
		}
	}

}
