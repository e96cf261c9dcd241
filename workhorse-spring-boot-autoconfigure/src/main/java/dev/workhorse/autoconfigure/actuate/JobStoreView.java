package dev.workhorse.autoconfigure.actuate;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

import dev.workhorse.Bounds;
import dev.workhorse.autoconfigure.internal.CappedStates;
import dev.workhorse.operations.DeadLetterFilter;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobStep;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.LiveKey;
import dev.workhorse.operations.PausedQueue;
import dev.workhorse.operations.QueueCount;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.operations.UnhandledType;
import dev.workhorse.operations.WorkerNode;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * What can be seen through the endpoint.
 */
final class JobStoreView {

	private final Jobs jobs;

	JobStoreView(Jobs jobs) {
		this.jobs = jobs;
	}

	PageDescriptor<JobSummaryDescriptor> jobs(JobFilter filter, @Nullable String after, int size) {
		return PageDescriptor.of(this.jobs.list(filter, after, size), JobSummaryDescriptor::of);
	}

	PageDescriptor<DeadLetterDescriptor> deadLetters(DeadLetterFilter filter, @Nullable String after, int size,
			Values values) {
		return PageDescriptor.of(this.jobs.deadLetters(filter, after, size),
				(letter) -> DeadLetterDescriptor.of(letter, values));
	}

	Extended deadLetterGroups(DeadLetterFilter filter, Values values) {
		List<DeadLetterGroupDescriptor> groups = this.jobs.deadLetterGroups(filter)
			.stream()
			.map((group) -> DeadLetterGroupDescriptor.of(group, values))
			.toList();
		return new Extended(new PageDescriptor<>(groups, null)).with("capped",
				groups.size() >= Bounds.MAX_PAGE || this.jobs.areDeadLetterCountsCapped(filter));
	}

	PageDescriptor<LingeringHandlerDescriptor> lingeringHandlers() {
		return new PageDescriptor<>(this.jobs.lingeringHandlers().stream().map(LingeringHandlerDescriptor::of).toList(),
				null);
	}

	PageDescriptor<LiveKey> keysByDigest(String digest, @Nullable String scope) {
		return new PageDescriptor<>(this.jobs.findKeysByDigest(digest)
			.stream()
			.filter((key) -> !StringUtils.hasLength(scope) || scope.equals(key.scope()))
			.toList(), null);
	}

	PageDescriptor<LiveKey> keys(@Nullable String scope, @Nullable String after, int size) {
		return PageDescriptor.of(this.jobs.liveKeys(scope, after, size), (key) -> key);
	}

	@Nullable Extended job(UUID id, Values values) {
		return this.jobs.find(id).map((job) -> {
			List<JobStep> steps = this.jobs.steps(id);
			Excerpt<TimelineEntry> timeline = this.jobs.recentTimeline(id);
			return new Extended(JobDescriptor.of(job, steps, timeline.items(), Bounds.MAX_PAGE, values))
				.with("timelineCapped", timeline.capped())
				.with("errorsCapped", job.errors().size() > Bounds.MAX_PAGE)
				.with("dismissed", job.isDismissed())
				.with("stepsCapped", steps.size() >= Bounds.MAX_PAGE);
		}).orElse(null);
	}

	Map<String, Map<String, CountDescriptor>> counts() {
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
						: CountDescriptor.of(count.jobs()));
		}
		for (JobState state : capped) {
			queues.values().forEach((states) -> states.putIfAbsent(state.label(), new CountDescriptor(0, true)));
		}
		return queues;
	}

	Map<String, CountDescriptor> finished() {
		Map<String, CountDescriptor> finished = new TreeMap<>();
		Map<JobState, Long> counted = this.jobs.countFinished();
		counted.forEach((state, count) -> finished.put(state.label(), CountDescriptor.of(count)));
		return finished;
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
