package dev.workhorse.runtime;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import dev.workhorse.internal.loop.Loop;
import dev.workhorse.internal.worker.NodeWorker;

/**
 * Marks job stores as active while they run jobs or cannot receive notifications, so that
 * they do not poll less often. Also adds extra handler threads in place of those that are
 * stuck on a database that does not respond. This loop runs no SQL.
 */
final class StoreWatch extends Loop {

	private static final Duration INTERVAL = Duration.ofMillis(250);

	private final StoreRegistry registry;

	private final NodeWorker nodeWorker;

	private final boolean workerEnabled;

	StoreWatch(StoreRegistry registry, NodeWorker node, boolean workerEnabled) {
		super("store-watch");
		this.registry = registry;
		this.nodeWorker = node;
		this.workerEnabled = workerEnabled;
	}

	@Override
	protected boolean isDaemon() {
		return !this.workerEnabled || this.nodeWorker.handlers().isEmpty();
	}

	@Override
	protected Duration round() {
		Map<String, Integer> stuck = new HashMap<>();
		for (ServedStore store : this.registry.all()) {
			store.runtime.markActiveIfPollingNeeded();
			store.runtime.stuckHandlersByQueue()
				.forEach((queue, handlers) -> stuck.merge(queue, handlers, Integer::sum));
		}
		this.nodeWorker.setExtraSlotsByQueue(stuck);
		return INTERVAL;
	}

}
