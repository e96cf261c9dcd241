package dev.workhorse.autoconfigure.health;

import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.autoconfigure.internal.AllIssues.StoreIssue;
import dev.workhorse.internal.operations.attention.IssueOutline;
import dev.workhorse.internal.operations.attention.Kind;
import dev.workhorse.internal.view.UnhandledType;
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
		details.accept("unhandledTypes", ofKind(Kind.UNHANDLED).map(IssueDetails::unhandledType).toList());
		details.accept("pausedQueues", describeAll(Kind.QUEUE_PAUSED, IssueDetails::describePause).toList());
		details.accept("recurringJobs",
				describeAll(Kind.RECURRING, IssueDetails::describeSchedule)
					.limit(MAX_RECURRING_JOBS * countStoresWithIssues())
					.toList());
		details.accept("vacuumHeldBackBy",
				describeAll(Kind.VACUUM, (issue) -> issue.vacuumBlocker() + " since " + issue.since()).toList());
	}

	private long countStoresWithIssues() {
		return this.issues.stream().map(StoreIssue::store).distinct().count();
	}

	private Stream<StoreIssue> ofKind(Kind kind) {
		return this.issues.stream().filter((each) -> each.issue().kind() == kind);
	}

	private Stream<String> describeAll(Kind kind, Function<IssueOutline, String> describe) {
		return ofKind(kind).map((each) -> prefixWithStoreName(each, describe.apply(each.issue())));
	}

	private static String prefixWithStoreName(StoreIssue found, String text) {
		return (found.store() != null) ? found.store() + ": " + text : text;
	}

	private static Object unhandledType(StoreIssue found) {
		String queue = Objects.requireNonNull(found.issue().queue());
		String type = Objects.requireNonNull(found.issue().type());
		long jobs = found.issue().jobs();
		return (found.store() != null) ? new UnhandledInStore(found.store(), queue, type, jobs)
				: new UnhandledType(queue, type, jobs);
	}

	private static String describe(IssueOutline issue) {
		return issue.summary() + ((issue.since() != null) ? " since " + issue.since() : "");
	}

	private static String describePause(IssueOutline issue) {
		IssueOutline.Pause pause = Objects.requireNonNull(issue.pause());
		String end = (pause.until() != null) ? " until " + pause.until() : "";
		String probe = (pause.nextProbeAt() != null) ? ", and probes next at " + pause.nextProbeAt() : "";
		return "%s is paused by %s%s%s".formatted(issue.queue(),
				(pause.byOperator()) ? "an operator" : "its " + pause.source(), end, probe);
	}

	private static String describeSchedule(IssueOutline issue) {
		IssueOutline.Schedule job = Objects.requireNonNull(issue.schedule());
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
