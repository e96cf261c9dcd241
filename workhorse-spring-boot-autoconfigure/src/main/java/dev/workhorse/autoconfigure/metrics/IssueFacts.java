package dev.workhorse.autoconfigure.metrics;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import dev.workhorse.internal.operations.query.FailingTypes.FailingType;
import dev.workhorse.internal.operations.query.FailingTypes.SucceedingSchedules;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.PartPause;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.recurring.RecurringJob;
import dev.workhorse.runtime.Workhorse;

/**
 * The issues of one job store, with the facts that alerts need to weigh them.
 *
 * @param issues the issues
 * @param failingTypes the jobs behind the issues {@code failed} and {@code retrying}, by
 * type
 * @param partPauses the pauses of types and keys, if one of them holds a job
 * @param schedules the recurring jobs of the types for which {@code recurring} is an
 * error
 */
record IssueFacts(List<Issue> issues, Map<String, List<FailingType>> failingTypes, List<PartPause> partPauses,
		List<SucceedingSchedules> schedules) {

	/**
	 * Read the facts from the current store. Without issues, this sends no statement.
	 */
	static IssueFacts read(Workhorse workhorse, List<Issue> issues) {
		Set<String> types = issues.stream()
			.filter(IssueFacts::isFailedOrRetrying)
			.map(Issue::type)
			.collect(Collectors.toSet());
		List<FailingType> failing = (types.isEmpty()) ? List.of()
				: Internals.of(workhorse).reports().failingTypes().measure(types);
		boolean pausedJobs = issues.stream().anyMatch((issue) -> isPartPause(issue) && issue.jobs() > 0);
		return new IssueFacts(issues, failing.stream().collect(Collectors.groupingBy(FailingType::type)),
				(pausedJobs) ? workhorse.jobs().partPauses().list() : List.of(), readSchedules(workhorse, issues));
	}

	private static List<SucceedingSchedules> readSchedules(Workhorse workhorse, List<Issue> issues) {
		Set<String> types = issues.stream()
			.filter(IssueFacts::isRecurringError)
			.map(Issue::type)
			.collect(Collectors.toSet());
		return (types.isEmpty()) ? List.of() : Internals.of(workhorse).reports().failingTypes().measureSchedules(types);
	}

	static IssueFacts unknown(List<Issue> issues) {
		return new IssueFacts(issues, Map.of(), List.of(), List.of());
	}

	static boolean isFailedOrRetrying(Issue issue) {
		return issue.kind().equals("failed") || issue.kind().equals("retrying");
	}

	static boolean isRecurringError(Issue issue) {
		return issue.kind().equals("recurring") && issue.isError();
	}

	// The other issues of this kind are about a whole queue, or about recurring jobs.
	static boolean isPartPause(Issue issue) {
		return issue.kind().equals("paused") && issue.queue() != null && issue.details(QueuePause.class).isEmpty();
	}

	/**
	 * Return the jobs of a {@code failed} or {@code retrying} issue's type, for each
	 * queue that has some in that state.
	 */
	List<FailingType> queuesOf(Issue issue) {
		boolean failed = issue.kind().equals("failed");
		return this.failingTypes.getOrDefault(issue.type(), List.of())
			.stream()
			.filter((type) -> ((failed) ? type.deadLetters() : type.retryingJobs()) > 0)
			.toList();
	}

	/**
	 * Return the share of succeeding recurring jobs with a {@code recurring} issue's
	 * queue and type. They excuse only runs that fail, so it is 0 for a recurring job
	 * that does not start.
	 */
	double scheduleSuccessRatio(Issue issue) {
		if (issue.details(RecurringJob.class).map(RecurringJob::unsuccessfulSince).isEmpty()) {
			return 0;
		}
		return this.schedules.stream()
			.filter((alike) -> alike.queue().equals(issue.queue()) && alike.type().equals(issue.type()))
			.mapToDouble(SucceedingSchedules::ratio)
			.findFirst()
			.orElse(0);
	}

	/**
	 * Return for each queue the start of the oldest pause that holds due jobs until an
	 * operator ends it.
	 */
	Map<String, Instant> pausedIndefinitelySince() {
		Map<String, Instant> since = new HashMap<>();
		this.issues.stream()
			.filter((issue) -> issue.jobs() > 0)
			.flatMap((issue) -> issue.details(QueuePause.class).stream())
			.filter((pause) -> pause.source().equals("operator") && pause.until() == null)
			.forEach((pause) -> since.put(pause.queue(), pause.pausedAt()));
		this.partPauses.stream()
			.filter((pause) -> pause.until() == null && pause.waitingJobs() > 0)
			.forEach((pause) -> since.merge(pause.part().queue(), pause.pausedAt(),
					(one, other) -> (one.isBefore(other)) ? one : other));
		return since;
	}

}
