package dev.workhorse.internal.operations.attention;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import dev.workhorse.internal.operations.query.FailingTypes;
import dev.workhorse.internal.operations.query.FailingTypes.FailingType;
import dev.workhorse.internal.operations.query.FailingTypes.SucceedingSchedules;
import dev.workhorse.operations.PartPause;
import org.jspecify.annotations.Nullable;

/**
 * The facts by which the alerts and the page weigh the issues of one job store.
 *
 * @param failingTypes the jobs behind the issues {@code failed} and {@code retrying}
 * @param schedules the recurring jobs of the types for which {@code recurring} is an
 * error
 * @param pausedIndefinitelySince for each queue, the start of the oldest pause that holds
 * due jobs until an operator ends it
 */
public record IssueFacts(List<FailingType> failingTypes, List<SucceedingSchedules> schedules,
		Map<String, Instant> pausedIndefinitelySince) {

	/**
	 * Read the facts. Without issues, this sends no statement.
	 */
	static IssueFacts read(List<IssueOutline> issues, FailingTypes measures, Supplier<List<PartPause>> partPauses) {
		Set<String> failing = typesOf(issues, (issue) -> issue.kind().isFailedOrRetrying());
		Set<String> recurring = typesOf(issues, (issue) -> issue.kind() == Kind.RECURRING && issue.error());
		boolean pausedJobs = issues.stream().anyMatch((issue) -> issue.kind() == Kind.PART_PAUSED && issue.jobs() > 0);
		return new IssueFacts((failing.isEmpty()) ? List.of() : measures.measure(failing),
				(recurring.isEmpty()) ? List.of() : measures.measureSchedules(recurring),
				findIndefinitePauses(issues, (pausedJobs) ? partPauses.get() : List.of()));
	}

	public static IssueFacts unknown(List<IssueOutline> issues) {
		return new IssueFacts(List.of(), List.of(), findIndefinitePauses(issues, List.of()));
	}

	private static Set<String> typesOf(List<IssueOutline> issues, Predicate<IssueOutline> condition) {
		return issues.stream().filter(condition).map(IssueOutline::type).collect(Collectors.toSet());
	}

	private static Map<String, Instant> findIndefinitePauses(List<IssueOutline> issues, List<PartPause> partPauses) {
		Map<String, Instant> since = new HashMap<>();
		for (IssueOutline issue : issues) {
			IssueOutline.Pause pause = issue.pause();
			if (pause != null && pause.byOperator() && pause.until() == null && issue.jobs() > 0) {
				since.put(issue.queue(), issue.since());
			}
		}
		partPauses.stream()
			.filter((pause) -> pause.until() == null && pause.waitingJobs() > 0)
			.forEach((pause) -> since.merge(pause.part().queue(), pause.pausedAt(),
					(one, other) -> (one.isBefore(other)) ? one : other));
		return since;
	}

	public List<Failures> allFailures() {
		return this.failingTypes.stream()
			.map((type) -> new Failures(type.queue(), type.type(), type.failureRatio(), type.blockedKeys()))
			.toList();
	}

	/**
	 * Return how the type of a {@code failed} or {@code retrying} issue fares, in each
	 * queue that has some of its jobs in that state.
	 */
	public List<Failures> failuresOf(IssueOutline issue) {
		// Postponements are an error only if no job of their type succeeds.
		boolean onlyPostponed = issue.failure() != null && issue.failure().onlyPostponed();
		List<Failures> measured = this.failingTypes.stream()
			.filter((type) -> type.type().equals(issue.type()))
			.filter((type) -> ((issue.kind() == Kind.FAILED) ? type.deadLetters() : type.retryingJobs()) > 0)
			.map((type) -> new Failures(type.queue(), type.type(), (onlyPostponed) ? 1 : type.failureRatio(),
					type.blockedKeys()))
			.toList();
		// Failures that could not be measured must not pass for harmless.
		return (measured.isEmpty()) ? List.of(new Failures(null, issue.type(), 1, 0)) : measured;
	}

	/**
	 * Return the share of succeeding recurring jobs with a {@code recurring} issue's
	 * queue and type. They excuse only runs that fail, so it is 0 for a recurring job
	 * that does not start.
	 */
	public double scheduleSuccessRatio(IssueOutline issue) {
		if (issue.schedule() == null || issue.schedule().unsuccessfulSince() == null) {
			return 0;
		}
		return this.schedules.stream()
			.filter((alike) -> alike.queue().equals(issue.queue()) && alike.type().equals(issue.type()))
			.mapToDouble(SucceedingSchedules::ratio)
			.findFirst()
			.orElse(0);
	}

	/**
	 * The failures of a type in one queue.
	 *
	 * @param queue the queue, or {@code null} if it is unknown
	 * @param type the job type
	 * @param ratio the share of the type's latest jobs that fail
	 * @param blockedKeys the ordered keys that they block
	 */
	public record Failures(@Nullable String queue, @Nullable String type, double ratio, long blockedKeys) {
	}

}
