package dev.workhorse.autoconfigure.health;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import dev.workhorse.autoconfigure.internal.StoreSurvey;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.recurring.RecurringJob;
import dev.workhorse.runtime.StoreStatus;
import dev.workhorse.runtime.WorkerStatus;
import dev.workhorse.runtime.Workhorse;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Whether the worker of this node works: up while its heartbeat reaches the database,
 * whatever the backlog, and also while there are jobs that no node has a handler for. A
 * node that only accepts jobs is up; its database has an indicator of its own.
 */
final class WorkhorseHealthIndicator extends AbstractHealthIndicator {

	private static final int MOST_RECURRING_JOBS = 10;

	private final Workhorse workhorse;

	private final RecentAnswer<?> unhandledTypes;

	private final RecentAnswer<?> troubledRecurringJobs;

	private final RecentAnswer<?> vacuumBlockers;

	private final RecentAnswer<?> pauses;

	private final List<String> propertyWarnings;

	WorkhorseHealthIndicator(Workhorse workhorse) {
		this(workhorse, List.of());
	}

	WorkhorseHealthIndicator(Workhorse workhorse, List<String> propertyWarnings) {
		super("Workhorse health check failed");
		this.workhorse = workhorse;
		this.propertyWarnings = propertyWarnings;
		this.unhandledTypes = recent(workhorse, workhorse.jobs()::unhandledTypes,
				(store, type) -> new UnhandledInStore(store, type.queue(), type.type(), type.jobs()));
		this.troubledRecurringJobs = recent(workhorse,
				() -> workhorse.recurringJobs()
					.findTroubled(MOST_RECURRING_JOBS)
					.stream()
					.map(WorkhorseHealthIndicator::describe)
					.toList(),
				(store, text) -> store + ": " + text);
		this.pauses = recent(workhorse,
				() -> workhorse.jobs().pauses().stream().map(WorkhorseHealthIndicator::describe).toList(),
				(store, text) -> store + ": " + text);
		this.vacuumBlockers = recent(workhorse,
				() -> workhorse.jobs()
					.vacuumBlocker()
					.map((blocker) -> blocker.description() + " since " + blocker.since())
					.stream()
					.toList(),
				(store, text) -> store + ": " + text);
	}

	/**
	 * With several stores, the answer has an entry for each store that has findings.
	 */
	private static <T> RecentAnswer<?> recent(Workhorse workhorse, Supplier<List<T>> question,
			BiFunction<String, T, Object> withStore) {
		if (!workhorse.hasStores()) {
			return new RecentAnswer<>(question);
		}
		StoreSurvey<List<T>> survey = new StoreSurvey<>(workhorse, Duration.ZERO, question);
		return new RecentAnswer<>(() -> survey.answers()
			.entrySet()
			.stream()
			.flatMap((store) -> store.getValue().stream().map((item) -> withStore.apply(store.getKey(), item)))
			.toList());
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		if (!this.propertyWarnings.isEmpty()) {
			builder.withDetail("propertyWarnings", this.propertyWarnings);
		}
		if (this.workhorse.hasStores()) {
			addStores(builder, this.workhorse.stores());
		}
		WorkerStatus status = this.workhorse.workerStatus();
		Map<String, String> failing = this.workhorse.failingLoops();
		if (!failing.isEmpty()) {
			builder.withDetail("failingLoops", failing);
		}
		if (!status.enabled()) {
			builder.up().withDetail("worker", "disabled");
			return;
		}
		if (!this.workhorse.isRunning()) {
			builder.outOfService().withDetail("worker", "stopped");
			return;
		}
		builder.status((status.working()) ? "UP" : "DOWN")
			.withDetail("worker", (status.working()) ? "working" : whyDown(failing))
			.withDetail("wakeUp", (status.listening()) ? "listening" : "polling only")
			.withDetail("schemaVersion", status.schemaVersion())
			.withDetail("sinceLastPoll", (status.sincePoll() != null) ? status.sincePoll().toString() : "never")
			.withDetail("queues", new TreeMap<>(status.inFlight()))
			.withDetail("types", new TreeSet<>(status.types()))
			.withDetail("unreadablePayloads", new TreeMap<>(status.unreadable()));
		if (status.working()) {
			builder.withDetail("unhandledTypes", this.unhandledTypes.get())
				.withDetail("pausedQueues", this.pauses.get())
				.withDetail("recurringJobs", this.troubledRecurringJobs.get())
				.withDetail("vacuumHeldBackBy", this.vacuumBlockers.get());
		}
	}

	private static void addStores(Health.Builder builder, List<StoreStatus> stores) {
		Map<String, String> failing = new TreeMap<>();
		for (StoreStatus store : stores) {
			if (store.problem() != null) {
				failing.put(store.name(), store.problem());
			}
		}
		builder.withDetail("stores", stores.size()).withDetail("failingStores", failing);
	}

	private static String whyDown(Map<String, String> failing) {
		return (failing.isEmpty() || failing.containsKey("heartbeat")) ? "heartbeat does not reach the database"
				: "failing";
	}

	private static String describe(QueuePause pause) {
		String end = (pause.until() != null) ? " until " + pause.until() : "";
		String probe = (pause.nextProbeAt() != null) ? ", and probes next at " + pause.nextProbeAt() : "";
		return "%s is paused by %s%s%s".formatted(pause.queue(),
				("operator".equals(pause.source())) ? "an operator" : "its " + pause.source(), end, probe);
	}

	private static String describe(RecurringJob job) {
		return (job.unsuccessfulSince() != null)
				? "%s has not succeeded since %s".formatted(job.name(), job.unsuccessfulSince())
				: "%s is late; it was due at %s".formatted(job.name(), job.nextTimes().get(0));
	}

	private record UnhandledInStore(String store, String queue, String type, long jobs) {

	}

}
