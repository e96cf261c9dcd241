package dev.workhorse.autoconfigure.health;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.autoconfigure.internal.AllIssues.StoreIssue;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.operations.UnhandledType;
import dev.workhorse.operations.VacuumBlocker;
import dev.workhorse.recurring.RecurringJob;
import org.jspecify.annotations.Nullable;

/**
 * Converts Workhorse's issues into health details: one list of the worst issues of any
 * kind, and separate lists for unhandled types, paused queues, recurring jobs and vacuum
 * blockers.
 */
final class IssueDetails {

	private static final int MAX_ISSUES = 20;

	private static final int MAX_RECURRING_JOBS = 10;

	private final List<StoreIssue> issues;

	private final AllIssues.@Nullable Snapshot found;

	IssueDetails(AllIssues.@Nullable Snapshot found) {
		this.found = found;
		this.issues = (found != null) ? found.issues() : List.of();
	}

	void addTo(BiConsumer<String, Object> details) {
		details.accept("issuesAsOf", (this.found != null) ? this.found.asOf().toString() : "not read yet");
		if (this.found != null && this.found.missingStores() > 0) {
			details.accept("storesMissingFromIssues", this.found.missingStores());
		}
		details.accept("issueCount", this.issues.size());
		details.accept("issues",
				this.issues.stream()
					.limit(MAX_ISSUES)
					.map((each) -> prefixWithStoreName(each, describe(each.issue())))
					.toList());
		details.accept("unhandledTypes", this.issues.stream().flatMap(IssueDetails::unhandledTypes).toList());
		details.accept("pausedQueues", describeIssuesOfType(QueuePause.class, IssueDetails::describe).toList());
		details.accept("recurringJobs",
				describeRecurringJobIssues().limit(MAX_RECURRING_JOBS * countStoresWithIssues()).toList());
		details.accept("vacuumHeldBackBy", describeIssuesOfType(VacuumBlocker.class,
				(blocker) -> blocker.description() + " since " + blocker.since())
			.toList());
	}

	private long countStoresWithIssues() {
		return this.issues.stream().map(StoreIssue::store).distinct().count();
	}

	private <T> Stream<String> describeIssuesOfType(Class<T> type, Function<T, String> describe) {
		return this.issues.stream()
			.flatMap((each) -> each.issue()
				.details(type)
				.map(describe)
				.map((text) -> prefixWithStoreName(each, text))
				.stream());
	}

	private Stream<String> describeRecurringJobIssues() {
		return this.issues.stream()
			.flatMap((each) -> each.issue()
				.details(RecurringJob.class)
				.map((job) -> prefixWithStoreName(each, describe(job, each.issue())))
				.stream());
	}

	private static String prefixWithStoreName(StoreIssue found, String text) {
		return (found.store() != null) ? found.store() + ": " + text : text;
	}

	private static Stream<Object> unhandledTypes(StoreIssue found) {
		String store = found.store();
		return found.issue()
			.details(UnhandledType.class)
			.<Object>map((type) -> (store != null) ? new UnhandledInStore(store, type.queue(), type.type(), type.jobs())
					: type)
			.stream();
	}

	private static String describe(Issue issue) {
		return issue.summary() + ((issue.since() != null) ? " since " + issue.since() : "");
	}

	private static String describe(QueuePause pause) {
		String end = (pause.until() != null) ? " until " + pause.until() : "";
		String probe = (pause.nextProbeAt() != null) ? ", and probes next at " + pause.nextProbeAt() : "";
		return "%s is paused by %s%s%s".formatted(pause.queue(),
				("operator".equals(pause.source())) ? "an operator" : "its " + pause.source(), end, probe);
	}

	private static String describe(RecurringJob job, Issue issue) {
		if (issue.since() == null) {
			return issue.summary();
		}
		return ((issue.since().equals(job.unsuccessfulSince())) ? "%s has not succeeded since %s"
				: "%s is late; it was due at %s")
			.formatted(job.name(), issue.since());
	}

	/**
	 * The number of due jobs of one type, queue and job store that no live node has a
	 * handler for.
	 */
	private record UnhandledInStore(String store, String queue, String type, long jobs) {

	}

}
