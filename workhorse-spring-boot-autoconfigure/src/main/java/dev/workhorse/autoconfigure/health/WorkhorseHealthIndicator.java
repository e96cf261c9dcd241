package dev.workhorse.autoconfigure.health;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

import dev.workhorse.operations.UnhandledType;
import dev.workhorse.recurring.RecurringJob;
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

	private final RecentAnswer<UnhandledType> unhandledTypes;

	private final RecentAnswer<String> troubledRecurringJobs;

	private final List<String> propertyWarnings;

	WorkhorseHealthIndicator(Workhorse workhorse) {
		this(workhorse, List.of());
	}

	WorkhorseHealthIndicator(Workhorse workhorse, List<String> propertyWarnings) {
		super("Workhorse health check failed");
		this.workhorse = workhorse;
		this.propertyWarnings = propertyWarnings;
		this.unhandledTypes = new RecentAnswer<>(workhorse.jobs()::unhandledTypes);
		this.troubledRecurringJobs = new RecentAnswer<>(() -> workhorse.recurringJobs()
			.findTroubled(MOST_RECURRING_JOBS)
			.stream()
			.map(WorkhorseHealthIndicator::describe)
			.toList());
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		if (!this.propertyWarnings.isEmpty()) {
			builder.withDetail("propertyWarnings", this.propertyWarnings);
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
				.withDetail("recurringJobs", this.troubledRecurringJobs.get());
		}
	}

	private static String whyDown(Map<String, String> failing) {
		return (failing.isEmpty() || failing.containsKey("heartbeat")) ? "heartbeat does not reach the database"
				: "failing";
	}

	private static String describe(RecurringJob job) {
		return (job.unsuccessfulSince() != null)
				? "%s has not succeeded since %s".formatted(job.name(), job.unsuccessfulSince())
				: "%s is late, it was due at %s".formatted(job.name(), job.nextTimes().get(0));
	}

}
