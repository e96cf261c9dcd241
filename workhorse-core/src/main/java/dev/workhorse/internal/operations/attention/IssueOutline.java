package dev.workhorse.internal.operations.attention;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

import dev.workhorse.internal.view.ErrorGroup;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.operations.VacuumBlocker;
import dev.workhorse.recurring.RecurringJob;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link Finding} that gauges, health details and the log need. It has
 * nothing that an erasure would have to clear: no key, error message, actor or reason.
 *
 * @param kind the situation
 * @param error whether it is an error
 * @param summary the headline
 * @param nextStep the advice
 * @param jobs how many jobs it affects
 * @param since when it began
 * @param queue the affected queue
 * @param type the affected job type
 * @param failure how its jobs fail
 * @param pause the pause of its queue
 * @param schedule its recurring job
 * @param vacuumBlocker what holds vacuum back
 */
public record IssueOutline(Kind kind, boolean error, String summary, String nextStep, long jobs,
		@Nullable Instant since, @Nullable String queue, @Nullable String type, @Nullable Failure failure,
		@Nullable Pause pause, @Nullable Schedule schedule, @Nullable String vacuumBlocker) {

	/** Ranks like {@link Issue#WORST_FIRST}. */
	public static final Comparator<IssueOutline> WORST_FIRST = Comparator.comparing(IssueOutline::toIssue,
			Issue.WORST_FIRST);

	static IssueOutline of(Finding finding) {
		Issue issue = finding.issue();
		return new IssueOutline(finding.kind(), issue.isError(), issue.summary(), issue.nextStep(), issue.jobs(),
				issue.since(), issue.queue(), issue.type(),
				issue.details(ErrorGroup.class).map(Failure::of).orElse(null),
				issue.details(QueuePause.class)
					.map((pause) -> new Pause(pause.source(), pause.until(), pause.nextProbeAt()))
					.orElse(null),
				issue.details(RecurringJob.class)
					.map((job) -> new Schedule(job.name(), job.unsuccessfulSince()))
					.orElse(null),
				issue.details(VacuumBlocker.class).map(VacuumBlocker::description).orElse(null));
	}

	public String severity() {
		return (this.error) ? "error" : "warning";
	}

	/**
	 * Return a value that stays equal while the issue's counts and texts change.
	 */
	Object identity() {
		String schedule = (this.schedule != null) ? this.schedule.name() : null;
		int error = (schedule == null && this.failure != null) ? this.failure.nameHash() : 0;
		return new Identity((this.kind.isLate()) ? Kind.LATE : this.kind, this.queue, this.type, schedule, error);
	}

	private Issue toIssue() {
		return new FoundIssue(this.kind.label(), this.error, this.summary, this.nextStep, this.jobs, false, this.since,
				this.queue, this.type, List.of());
	}

	/**
	 * The outline of an {@link ErrorGroup}.
	 *
	 * @param errorType the class of the exception
	 * @param nameHash tells the groups of a type apart
	 * @param onlyPostponed whether the jobs were postponed, and never failed
	 */
	public record Failure(@Nullable String errorType, int nameHash, boolean onlyPostponed) {

		static Failure of(ErrorGroup group) {
			return new Failure(group.errorType(), Objects.hashCode(group.errorName()),
					group.highestAttempt() == 0 && group.highestPostponements() > 0);
		}

	}

	/**
	 * The outline of a {@link QueuePause}.
	 *
	 * @param source {@code operator}, {@code handler} or {@code breaker}
	 * @param until when it ends
	 * @param nextProbeAt when the breaker probes next
	 */
	public record Pause(String source, @Nullable Instant until, @Nullable Instant nextProbeAt) {

		public boolean byOperator() {
			return this.source.equals("operator");
		}

	}

	/**
	 * The outline of a {@link RecurringJob}.
	 *
	 * @param name its name
	 * @param unsuccessfulSince since when its runs have not succeeded
	 */
	public record Schedule(String name, @Nullable Instant unsuccessfulSince) {
	}

	private record Identity(Kind kind, @Nullable String queue, @Nullable String type, @Nullable String schedule,
			int error) {
	}

}
