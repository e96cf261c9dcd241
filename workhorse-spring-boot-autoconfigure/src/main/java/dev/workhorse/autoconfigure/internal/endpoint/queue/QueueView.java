package dev.workhorse.autoconfigure.internal.endpoint.queue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import dev.workhorse.autoconfigure.actuate.CountDescriptor;
import dev.workhorse.autoconfigure.actuate.QueueDescriptor;
import dev.workhorse.autoconfigure.internal.CappedStates;
import dev.workhorse.autoconfigure.internal.endpoint.response.Descriptors;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.PausedQueue;
import dev.workhorse.operations.QueueCount;
import dev.workhorse.operations.UnhandledType;
import dev.workhorse.operations.WorkerNode;
import org.jspecify.annotations.Nullable;

/**
 * Describes queues and counts their jobs.
 */
public final class QueueView {

	private final Jobs jobs;

	public QueueView(Jobs jobs) {
		this.jobs = jobs;
	}

	public Map<String, Map<String, CountDescriptor>> counts() {
		return counts(Set.of());
	}

	private Map<String, Map<String, CountDescriptor>> counts(Set<String> knownQueues) {
		Map<String, Map<String, CountDescriptor>> queues = new TreeMap<>();
		knownQueues.forEach((queue) -> queues.put(queue, new TreeMap<>()));
		List<QueueCount> counts = this.jobs.countLive();
		Set<JobState> capped = CappedStates.of(counts);
		for (QueueCount count : counts) {
			queues.computeIfAbsent(count.queue(), (queue) -> new TreeMap<>())
				.put(count.state().label(), (capped.contains(count.state())) ? new CountDescriptor(count.jobs(), true)
						: Descriptors.count(count.jobs()));
		}
		for (JobState state : capped) {
			queues.values().forEach((states) -> states.putIfAbsent(state.label(), new CountDescriptor(0, true)));
		}
		return queues;
	}

	@Nullable QueueDescriptor queue(String name) {
		return queues().stream().filter((queue) -> queue.queue().equals(name)).findFirst().orElse(null);
	}

	/**
	 * All queues that have jobs, are paused or have a node that works on them.
	 */
	List<QueueDescriptor> queues() {
		List<PausedQueue> paused = this.jobs.pausedQueues();
		List<UnhandledType> unhandled = this.jobs.unhandledTypes();
		List<WorkerNode> nodes = this.jobs.workers().stream().filter(WorkerNode::alive).toList();
		Map<String, Instant> readySince = this.jobs.oldestReady();
		TreeSet<String> names = new TreeSet<>();
		paused.forEach((queue) -> names.add(queue.queue()));
		nodes.forEach((node) -> names.addAll(node.queues()));
		Map<String, Map<String, CountDescriptor>> counts = counts(names);
		names.addAll(counts.keySet());
		List<QueueDescriptor> queues = new ArrayList<>();
		for (String name : names) {
			queues.add(new QueueDescriptor(name, counts.getOrDefault(name, Map.of()), readySince.get(name),
					paused.stream().filter((queue) -> queue.queue().equals(name)).findFirst().orElse(null),
					unhandled.stream().filter((type) -> type.queue().equals(name)).toList(),
					nodes.stream().filter((node) -> node.queues().contains(name)).map(WorkerNode::name).toList()));
		}
		return queues;
	}

}
