package dev.workhorse.autoconfigure.health;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.WorkerStatus;
import dev.workhorse.runtime.StoreStatus;
import dev.workhorse.runtime.Workhorse;

/**
 * Computes the health of this node's worker. The status is {@code UP} while the worker's
 * heartbeat reaches the database, even if there is a backlog, or there are jobs that no
 * node has a handler for. A node that only accepts jobs is up; its database has an
 * indicator of its own.
 * <p>
 * This class uses no health type of Spring Boot, because 3.5 and 4 have them in different
 * packages.
 * <p>
 * The details are:
 * <ul>
 * <li>{@code worker}: working, stopped, disabled, failing, or why it cannot work
 * <li>{@code failingLoops}: background loops that have been failing for three seconds;
 * nonessential ones leave the node up
 * <li>{@code wakeUp}: whether it listens for new jobs of other nodes, or only polls
 * <li>{@code sinceLastPoll}: how long ago the database last answered a poll
 * <li>{@code issues}, {@code issueCount}: the 20 worst issues, and how many there are
 * <li>{@code unhandledTypes}, {@code pausedQueues}, {@code vacuumHeldBackBy}: the issues
 * of one kind; {@code recurringJobs} has at most ten
 * <li>{@code issuesAsOf}, {@code storesMissingFromIssues}: when the issues were read, at
 * most every 30 seconds, and how many stores did not answer
 * <li>{@code unreadablePayloads}: types whose payloads this node could not read, each
 * with the latest such job
 * <li>{@code schemaVersion}, {@code types}, {@code queues}: this node's schema version,
 * job types, and claimed jobs
 * </ul>
 */
final class WorkhorseHealth {

	private final Workhorse workhorse;

	private final RecentIssues issues;

	WorkhorseHealth(Workhorse workhorse, AllIssues issues) {
		this.workhorse = workhorse;
		this.issues = new RecentIssues(issues);
	}

	/**
	 * Checks the node.
	 * @param details receives the name and value of each detail
	 * @return the code of the status
	 */
	String check(BiConsumer<String, Object> details) {
		if (Internals.of(this.workhorse).hasStores()) {
			addStores(details, this.workhorse.stores());
		}
		WorkerStatus status = Internals.of(this.workhorse).workerStatus();
		Map<String, String> failing = Internals.of(this.workhorse).failingLoops();
		if (!failing.isEmpty()) {
			details.accept("failingLoops", failing);
		}
		if (!status.enabled()) {
			details.accept("worker", "disabled");
			addIssues(details);
			return "UP";
		}
		if (!Internals.of(this.workhorse).isRunning()) {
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
		addIssues(details);
		return (status.working()) ? "UP" : "DOWN";
	}

	private void addIssues(BiConsumer<String, Object> details) {
		if (Internals.of(this.workhorse).isRunning()) {
			new IssueDetails(this.issues.get()).addTo(details);
		}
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

	private String whyDown(Map<String, String> failing) {
		if (Internals.of(this.workhorse).hasStores()
				&& this.workhorse.stores().stream().allMatch(StoreStatus::isStarting)) {
			return "no job store has started yet";
		}
		return (failing.isEmpty() || failing.containsKey("heartbeat")) ? "heartbeat does not reach the database"
				: "failing";
	}

}
