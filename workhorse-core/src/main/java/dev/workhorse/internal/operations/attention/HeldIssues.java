package dev.workhorse.internal.operations.attention;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.view.HeldStep;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Reports the jobs that are held, because their handler does not match their stored
 * steps. Like jobs without a handler, they wait for a deployment, so even one is an
 * error.
 */
public final class HeldIssues {

	private static final SqlStatement FIND_HELD = SqlStatement.load(HeldIssues.class, "find-held.sql");

	private HeldIssues() {
	}

	static List<Finding> find(CallerTransaction transaction) {
		return transaction.queryMany(FIND_HELD, new MapSqlParameterSource("max_scanned", StoppedWork.MAX_SCANNED_JOBS),
				(row, index) -> read(row));
	}

	private static Finding read(ResultSet row) throws SQLException {
		long jobs = row.getLong("jobs");
		boolean capped = row.getBoolean("capped");
		String type = row.getString("type");
		HeldStep step = HeldStep.read(row);
		Advice advice = advice(step);
		String others = (row.getBoolean("has_other_steps")) ? " Other jobs are held at other steps." : "";
		String summary = "%s × %s %s held".formatted(Finding.formatCount(jobs, capped), type,
				(jobs == 1) ? "is" : "are");
		return Finding.error(Kind.HELD, summary, advice.because(advice.facts() + others))
			.affecting(jobs, capped)
			.withQueueTypeAndStart(row.getString("queue"), type, SqlValues.instant(row, "since"))
			.withSource(new Example(row.getObject("job_id", UUID.class), step.reason(), step.step()));
	}

	/**
	 * Say why a job is held and what cures it. Unlike the message of its postponement,
	 * this has nothing to mask.
	 */
	public static Advice advice(HeldStep held) {
		return switch (held.reason()) {
			case "new-step" -> NextStep.HELD_AT_NEW_STEP.advice()
				.because("The step '%s' is new, and comes before the wait '%s' that was already reached."
					.formatted(held.step(), held.unreachedWait()));
			case "new-step-after-upgrade" -> NextStep.HELD_AFTER_UPGRADE.advice()
				.because("The step '%s' is not stored, and comes before the wait '%s' that an earlier release reached."
					.formatted(held.step(), held.unreachedWait()));
			case "other-question" -> NextStep.HELD_AT_OTHER_QUESTION.advice()
				.because("The step '%s' has asked another question than the handler asks now.".formatted(held.step()));
			default -> NextStep.HELD_AT_UNREADABLE_FAILURE.advice()
				.because("The stored failure of the step '%s' cannot be thrown again.".formatted(held.step()));
		};
	}

	/**
	 * Whether an issue only says that a schedule or key of held jobs keeps being
	 * postponed. Its advice would not help.
	 */
	static boolean explains(List<Finding> held, Finding other) {
		return other.advice().kind() == NextStep.POSTPONED && held.stream()
			.map(Finding::issue)
			.anyMatch((issue) -> Objects.equals(issue.type(), other.issue().type())
					&& Objects.equals(issue.queue(), other.issue().queue()));
	}

	/**
	 * One of the jobs of an issue.
	 *
	 * @param jobId the job
	 * @param reason why it is held, see {@link HeldStep}
	 * @param step the step at which it is held
	 */
	public record Example(UUID jobId, String reason, String step) {
	}

}
