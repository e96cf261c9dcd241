package dev.workhorse.autoconfigure.health;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;

import dev.workhorse.autoconfigure.internal.StoreSurvey;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.recurring.RecurringJob;
import dev.workhorse.runtime.StoreStatus;
import dev.workhorse.runtime.WorkerStatus;
import dev.workhorse.runtime.Workhorse;

/**
 * Whether the worker of this node works: up while its heartbeat reaches the database,
 * whatever the backlog, and also while there are jobs that no node has a handler for. A
 * node that only accepts jobs is up; its database has an indicator of its own.
 * <p>
 * Uses no health type of Spring Boot, because 3.5 and 4 have them in different packages.
 */
final class WorkhorseHealth {

	private static final int MOST_RECURRING_JOBS = 10;

	private final Workhorse workhorse;

	private final RecentAnswer<?> unhandledTypes;

	private final RecentAnswer<?> troubledRecurringJobs;

	private final RecentAnswer<?> vacuumBlockers;

	private final RecentAnswer<?> pauses;

	private final List<String> propertyWarnings;

	WorkhorseHealth(Workhorse workhorse, List<String> propertyWarnings) {
		this.workhorse = workhorse;
		this.propertyWarnings = propertyWarnings;
		this.unhandledTypes = recent(workhorse, workhorse.jobs()::unhandledTypes,
				(store, type) -> new UnhandledInStore(store, type.queue(), type.type(), type.jobs()));
		this.troubledRecurringJobs = recent(workhorse,
				() -> workhorse.recurringJobs()
					.findTroubled(MOST_RECURRING_JOBS)
					.stream()
					.map(WorkhorseHealth::describe)
					.toList(),
				(store, text) -> store + ": " + text);
		this.pauses = recent(workhorse,
				() -> workhorse.jobs().pauses().stream().map(WorkhorseHealth::describe).toList(),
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

	/**
	 * Checks the node.
	 * @param details receives the name and value of each detail
	 * @return the code of the status
	 */
	String check(BiConsumer<String, Object> details) {
		if (!this.propertyWarnings.isEmpty()) {
			details.accept("propertyWarnings", this.propertyWarnings);
		}
		if (this.workhorse.hasStores()) {
			addStores(details, this.workhorse.stores());
		}
		WorkerStatus status = this.workhorse.workerStatus();
		Map<String, String> failing = this.workhorse.failingLoops();
		if (!failing.isEmpty()) {
			details.accept("failingLoops", failing);
		}
		if (!status.enabled()) {
			details.accept("worker", "disabled");
			return "UP";
		}
		if (!this.workhorse.isRunning()) {
			details.accept("worker", "stopped");
			return "OUT_OF_SERVICE";
		}
		details.accept("worker", (status.working()) ? "working" : whyDown(failing));
		details.accept("wakeUp", (status.listening()) ? "listening" : "polling only");
		details.accept("schemaVersion", status.schemaVersion());
		details.accept("sinceLastPoll", (status.sincePoll() != null) ? status.sincePoll().toString() : "never");
		details.accept("queues", new TreeMap<>(status.inFlight()));
		details.accept("types", new TreeSet<>(status.types()));
		details.accept("unreadablePayloads", new TreeMap<>(status.unreadable()));
		if (!status.working()) {
			return "DOWN";
		}
		details.accept("unhandledTypes", this.unhandledTypes.get());
		details.accept("pausedQueues", this.pauses.get());
		details.accept("recurringJobs", this.troubledRecurringJobs.get());
		details.accept("vacuumHeldBackBy", this.vacuumBlockers.get());
		return "UP";
	}

	private static void addStores(BiConsumer<String, Object> details, List<StoreStatus> stores) {
		Map<String, String> failing = new TreeMap<>();
		for (StoreStatus store : stores) {
			if (store.problem() != null) {
				failing.put(store.name(), store.problem());
			}
		}
		details.accept("stores", stores.size());
		details.accept("failingStores", failing);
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
