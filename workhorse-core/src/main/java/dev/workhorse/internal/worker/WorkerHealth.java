package dev.workhorse.internal.worker;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.ToIntFunction;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.worker.call.HandlerInvoker;
import dev.workhorse.internal.worker.dispatch.QueueDispatcher;
import org.jspecify.annotations.Nullable;

/**
 * Reports whether the worker of one job store works, and how busy it is.
 */
public final class WorkerHealth {

	/** A database counts as hanging once a poll is this late. */
	private static final Duration POLL_HANG_THRESHOLD = Duration.ofSeconds(3);

	private final WorkerLoops loops;

	private final HandlerInvoker invoker;

	private volatile boolean running;

	WorkerHealth(WorkerLoops loops, HandlerInvoker invoker) {
		this.loops = loops;
		this.invoker = invoker;
	}

	void markStarted() {
		this.running = true;
	}

	void markStopping() {
		this.running = false;
	}

	/**
	 * Whether the worker runs, its heartbeat reaches the database, and it can claim jobs
	 * and record results.
	 */
	public boolean isWorking() {
		return this.running && !this.loops.heartbeat().isFailing()
				&& Loop.persistentFailures(this.loops.essential()).isEmpty();
	}

	/**
	 * Whether this node can tell that other nodes are dead. After an outage, all nodes
	 * look dead for a while.
	 * @return whether its heartbeats have reached the database for a whole lease
	 */
	public boolean hasUnbrokenHeartbeats() {
		return this.loops.heartbeat().hasBeatenForWholeLease();
	}

	/**
	 * Whether this worker's polls of the database keep failing or are overdue. Meant for
	 * a worker that {@linkplain WorkerPool#useSharedThreads shares its threads} with
	 * those of other job stores.
	 */
	public boolean isPollingStalled() {
		return this.running && (this.loops.promoter().overdue().compareTo(POLL_HANG_THRESHOLD) > 0
				|| !Loop.persistentFailures(List.of(this.loops.promoter())).isEmpty());
	}

	/**
	 * How long ago a poll last succeeded, {@code null} if none has.
	 */
	public @Nullable Duration timeSinceSuccessfulPoll() {
		return this.loops.promoter().sincePoll();
	}

	/**
	 * The latest job of each type whose payload this node could not read.
	 */
	public Map<String, UUID> lastUnreadableJobByType() {
		return this.invoker.lastUnreadableJobByType();
	}

	/**
	 * How many handlers of each queue are running.
	 */
	public Map<String, Integer> busyThreadsByQueue() {
		return byQueue(QueueDispatcher::busyThreads);
	}

	/**
	 * How many jobs of each queue are claimed by this node and not yet ended.
	 */
	public Map<String, Integer> claimedJobsByQueue() {
		return byQueue(QueueDispatcher::inFlight);
	}

	/**
	 * How many more jobs of each queue this node could run at once.
	 */
	public Map<String, Integer> freeSlotsByQueue() {
		return byQueue(QueueDispatcher::freeSlots);
	}

	private Map<String, Integer> byQueue(ToIntFunction<QueueDispatcher> number) {
		Map<String, Integer> numbers = new LinkedHashMap<>();
		this.loops.dispatchers().forEach((queue, dispatcher) -> numbers.put(queue, number.applyAsInt(dispatcher)));
		return numbers;
	}

}
