package dev.workhorse.autoconfigure.metrics;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.autoconfigure.internal.BoundedTagValues;
import dev.workhorse.observation.DependentOutcome;
import dev.workhorse.observation.RequestOutcome;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.observation.WorkhorseListener.AttemptEnded;
import dev.workhorse.observation.WorkhorseListener.AttemptStarted;
import dev.workhorse.observation.WorkhorseListener.EmitDecided;
import dev.workhorse.observation.WorkhorseListener.EnqueueDecided;
import dev.workhorse.observation.WorkhorseListener.OccurrenceDecided;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;

/**
 * Records the counters and timers for requests (calls that enqueue a job or emit an
 * event) and for job attempts. The core reports a request only after its commit, so a
 * request that was rolled back is not counted.
 */
final class WorkhorseMetrics implements WorkhorseListener {

	private final MeterRegistry registry;

	private final BoundedTagValues typeTagNames = new BoundedTagValues();

	private final BoundedTagValues queueTagNames = new BoundedTagValues();

	private final BoundedTagValues eventTagNames = new BoundedTagValues();

	private final Map<Tags, AtomicInteger> timedOutHandlerCounts = new ConcurrentHashMap<>();

	WorkhorseMetrics(MeterRegistry registry) {
		this.registry = registry;
	}

	@Override
	public void onStart(Set<String> queues, Set<String> types) {
		this.typeTagNames.addAll(types);
		this.queueTagNames.addAll(queues);
		// Register the counters at 0 now. Otherwise, Prometheus would not see their first
		// increment as an increase.
		queues.forEach((queue) -> types.forEach((type) -> {
			retries(queue, type);
			deadLetters(queue, type);
			leasesLost(queue, type);
		}));
	}

	@Override
	public void onEnqueue(EnqueueDecided decided) {
		incrementCounter("workhorse.enqueue", "Decisions on enqueue requests", decided);
	}

	@Override
	public void onInvoke(EnqueueDecided decided) {
		incrementCounter("workhorse.invoke", "Decisions on invokes", decided);
	}

	private void incrementCounter(String name, String description, EnqueueDecided decided) {
		incrementCounter(name, description, 1, "mode", decided.mode().label(), "outcome", decided.outcome().label(),
				"queue", this.queueTagNames.tagValueFor(decided.queue()), "type",
				this.typeTagNames.tagValueFor(decided.type()));
	}

	@Override
	public void onEmit(EmitDecided decided) {
		incrementCounter("workhorse.emit", "Decisions on events", 1, "outcome", decided.outcome().label(), "event",
				this.eventTagNames.tagValueFor(decided.event()));
	}

	@Override
	public void onSignal(UUID jobId, String name, RequestOutcome outcome) {
		incrementCounter("workhorse.signals", "Decisions on signals and answers", 1, "outcome", outcome.label());
	}

	@Override
	public void onAwaitEnd(UUID jobId, Duration waited, boolean ended) {
		timer("workhorse.await", "How long callers waited for a result", "outcome", (ended) ? "ended" : "gave-up")
			.record(waited);
	}

	@Override
	public void onBatch(String queue, String type, int jobs) {
		summary("workhorse.batch.size", "Jobs in one call of a batch handler", "queue", queue, "type", type)
			.record(jobs);
	}

	@Override
	public void onOccurrence(OccurrenceDecided decided) {
		String type = this.typeTagNames.tagValueFor(decided.type());
		incrementCounter("workhorse.occurrences", "Runs of recurring jobs that were due", 1, "outcome",
				decided.outcome().label(), "queue", this.queueTagNames.tagValueFor(decided.queue()), "type", type);
		timer("workhorse.occurrences.late", "How long recurring jobs had been due when their job was created", "queue",
				this.queueTagNames.tagValueFor(decided.queue()), "type", type)
			.record(decided.late());
	}

	@Override
	public void onClaim(String queue, int jobs) {
		summary("workhorse.claim.batch", "Jobs taken by one claim", "queue", queue).record(jobs);
	}

	@Override
	public void onAttemptStart(AttemptStarted started) {
		timer("workhorse.wait", "How long jobs had been due when an attempt began", "queue", started.queue(), "type",
				started.type())
			.record(started.waited());
	}

	@Override
	public void onResultsRecorded(int attempts) {
		summary("workhorse.completion.batch", "Results stored by one statement").record(attempts);
	}

	@Override
	public void onAttemptEnd(AttemptEnded ended) {
		timer("workhorse.handler", "Duration of recorded attempts", "queue", ended.queue(), "type", ended.type(),
				"outcome", ended.outcome().label())
			.record(ended.duration());
		switch (ended.outcome()) {
			case RETRIED -> retries(ended.queue(), ended.type()).increment();
			case FAILED -> deadLetters(ended.queue(), ended.type()).increment();
			default -> {
			}
		}
	}

	@Override
	public void onPostponement(AttemptEnded ended) {
		incrementCounter("workhorse.postponements", "Jobs postponed without using an attempt", 1, "queue",
				ended.queue(), "type", ended.type());
	}

	@Override
	public void onLeaseLost(UUID jobId, String queue, String type) {
		leasesLost(queue, type).increment();
	}

	private Counter retries(String queue, String type) {
		return counter("workhorse.retries", "Failed attempts that are followed by another", "queue", queue, "type",
				type);
	}

	private Counter deadLetters(String queue, String type) {
		return counter("workhorse.dead.letters", "Jobs that failed permanently", "queue", queue, "type", type);
	}

	private Counter leasesLost(String queue, String type) {
		return counter("workhorse.leases.lost", "Attempts that lost their lease", "queue", queue, "type", type);
	}

	@Override
	public void onMaintenance(long keys, long jobs) {
		incrementCounter("workhorse.maintenance.keys", "Expired keys that were freed", keys);
		incrementCounter("workhorse.maintenance.jobs", "Finished jobs that were removed", jobs);
	}

	private void incrementCounter(String name, String description, long amount, String... tags) {
		counter(name, description, tags).increment((double) amount);
	}

	private Counter counter(String name, String description, String... tags) {
		return Counter.builder(name).description(description).tags(tags).register(this.registry);
	}

	private Timer timer(String name, String description, String... tags) {
		return Timer.builder(name).description(description).tags(tags).register(this.registry);
	}

	private DistributionSummary summary(String name, String description, String... tags) {
		return DistributionSummary.builder(name)
			.description(description)
			.baseUnit("jobs")
			.tags(tags)
			.register(this.registry);
	}

	@Override
	public void onDependentDecided(UUID jobId, String queue, String type, DependentOutcome outcome) {
		String queueTag = this.queueTagNames.tagValueFor(queue);
		String typeTag = this.typeTagNames.tagValueFor(type);
		counter("workhorse.dependents", "Dependent jobs and callbacks whose wait ended", "outcome", outcome.label(),
				"queue", queueTag, "type", typeTag)
			.increment();
		if (outcome == DependentOutcome.FAILED) {
			deadLetters(queueTag, typeTag).increment();
		}
	}

	@Override
	public void onTimeout(UUID jobId, String queue, String type) {
		timedOutHandlerCount(queue, type).incrementAndGet();
	}

	@Override
	public void onLateReturn(UUID jobId, String queue, String type, Duration late) {
		timedOutHandlerCount(queue, type).decrementAndGet();
		timer("workhorse.handler.late", "How long after its timeout a handler returned", "queue", queue, "type", type)
			.record(late);
	}

	private AtomicInteger timedOutHandlerCount(String queue, String type) {
		return this.timedOutHandlerCounts.computeIfAbsent(Tags.of("queue", queue, "type", type), (tags) -> {
			AtomicInteger handlers = new AtomicInteger();
			Gauge.builder("workhorse.handlers.overdue", handlers, AtomicInteger::get)
				.description("Handlers still running after their timeout")
				.tags(tags)
				.register(this.registry);
			return handlers;
		});
	}

}
