package dev.workhorse.internal.worker;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.loop.SharedThreads;
import dev.workhorse.internal.worker.dispatch.QueueSlots;
import dev.workhorse.internal.worker.lease.CrashQuarantine;
import org.jspecify.annotations.Nullable;

/**
 * The part of a worker that all job stores of a node share: the handlers, each queue's
 * threads for running them (slots), and a timer. It cannot be started again after
 * {@link #close()}.
 */
public final class NodeWorker {

	private final WorkerSettings settings;

	private final Map<String, HandlerDefinition> handlers;

	private final ScheduledExecutorService timer;

	private final @Nullable String applicationVersion;

	private final Map<String, QueueSlots> slotsByQueue = new HashMap<>();

	/**
	 * Keeps jobs that may have crashed a node from running at the same time.
	 */
	private final CrashQuarantine crashQuarantine = new CrashQuarantine();

	public NodeWorker(WorkerSettings settings, Map<String, HandlerDefinition> handlers, ScheduledExecutorService timer,
			@Nullable String applicationVersion) {
		this.settings = settings;
		this.handlers = handlers;
		this.timer = timer;
		this.applicationVersion = applicationVersion;
		ThreadFactory threads = SharedThreads.withoutInheritance(settings.handlerThreads());
		settings.queues()
			.forEach((queue, limits) -> this.slotsByQueue.put(queue,
					new QueueSlots(limits.concurrency(), threads, this.timer)));
	}

	public WorkerSettings settings() {
		return this.settings;
	}

	public Map<String, HandlerDefinition> handlers() {
		return this.handlers;
	}

	@Nullable String applicationVersion() {
		return this.applicationVersion;
	}

	ScheduledExecutorService timer() {
		return this.timer;
	}

	CrashQuarantine crashQuarantine() {
		return this.crashQuarantine;
	}

	QueueSlots slots(String queue) {
		return Objects.requireNonNull(this.slotsByQueue.get(queue));
	}

	/**
	 * Let each queue run one extra job for each of its handlers that is stuck on an
	 * unresponsive database. The extra capacity stays until the next call of this method.
	 * @param stuck the number of such handlers by queue
	 */
	public void setExtraSlotsByQueue(Map<String, Integer> stuck) {
		this.slotsByQueue.forEach((queue, slots) -> slots.setExtraSlotsForStuckHandlers(stuck.getOrDefault(queue, 0)));
	}

	/**
	 * End the threads, after the workers of all stores have stopped.
	 */
	public void close() {
		this.slotsByQueue.values().forEach(QueueSlots::close);
		this.timer.shutdownNow();
	}

}
