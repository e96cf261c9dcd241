package dev.workhorse.runtime;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

import dev.workhorse.internal.setup.FirstMinute;
import dev.workhorse.internal.setup.LocalNode;
import dev.workhorse.internal.worker.NodeWorker;
import org.jspecify.annotations.Nullable;

/**
 * Describes a {@link Workhorse} to the starter.
 */
final class ConfiguredNode implements LocalNode {

	private final StoreSettings settings;

	private final Stores stores;

	private final Supplier<@Nullable NodeWorker> startedWorker;

	ConfiguredNode(StoreSettings settings, Stores stores, Supplier<@Nullable NodeWorker> startedWorker) {
		this.settings = settings;
		this.stores = stores;
		this.startedWorker = startedWorker;
	}

	@Override
	public String name() {
		return this.settings.worker.name();
	}

	@Override
	public boolean runsJobs() {
		return this.settings.workerEnabled;
	}

	@Override
	public List<Handler> handlers() {
		return worker().handlers()
			.values()
			.stream()
			.map((handler) -> new Handler(handler.type(), handler.transactional()))
			.toList();
	}

	@Override
	public Map<String, Integer> concurrencyByQueue() {
		Map<String, Integer> concurrency = new TreeMap<>();
		worker().settings().queues().forEach((name, queue) -> concurrency.put(name, queue.concurrency()));
		return concurrency;
	}

	private NodeWorker worker() {
		NodeWorker worker = this.startedWorker.get();
		if (worker == null) {
			throw new IllegalStateException("The node is not started");
		}
		return worker;
	}

	@Override
	public Pools pools() {
		return this.stores.current().pools();
	}

	@Override
	public String schema() {
		return this.stores.current().schemaName();
	}

	@Override
	public FirstMinute firstMinute() {
		return this.settings.firstMinute;
	}

}
