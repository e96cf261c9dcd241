package dev.workhorse.internal.operations.attention;

import java.util.List;

import dev.workhorse.internal.operations.query.DeadLetters;
import dev.workhorse.internal.operations.query.FailingChain;
import dev.workhorse.internal.operations.query.JobHolds;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.operations.ErrorGroup;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.Jobs;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Finds the job types that do not succeed.
 */
final class FailureIssues {

	private static final SqlStatement FIND_SUCCEEDING_TYPES = SqlStatement.load(FailureIssues.class,
			"find-succeeding-types.sql");

	/** An occasional retry is normal. */
	private static final int MANY_RETRYING_JOBS = 10;

	/** So are many early retries, if this many times as many jobs succeed. */
	private static final int SUCCESSES_FOR_EACH_RETRY = 20;

	private final CallerTransaction transaction;

	private final Jobs jobs;

	FailureIssues(CallerTransaction transaction, Jobs jobs) {
		this.transaction = transaction;
		this.jobs = jobs;
	}

	Excerpt<Issue> failed() {
		Excerpt<ErrorGroup> groups = new DeadLetters(this.transaction).causes();
		List<Issue> issues = groups.items()
			.stream()
			.map((group) -> of("failed", "failed", "Repair the cause, then retry or dismiss the dead letters.", group,
					groups.capped()))
			.toList();
		return new Excerpt<>(issues, groups.capped());
	}

	Excerpt<Issue> retrying() {
		Excerpt<ErrorGroup> groups = this.jobs.retryingByError();
		List<ErrorGroup> normal = amongSuccesses(groups.items()
			.stream()
			.filter((group) -> group.jobs() >= MANY_RETRYING_JOBS && !failsRepeatedly(group))
			.toList());
		List<Issue> issues = groups.items()
			.stream()
			.filter((group) -> failsRepeatedly(group)
					|| (group.jobs() >= MANY_RETRYING_JOBS && !normal.contains(group)))
			.map((group) -> retrying(group, groups.capped()))
			.toList();
		return new Excerpt<>(issues, groups.capped());
	}

	private static boolean failsRepeatedly(ErrorGroup group) {
		return Math.max(group.highestAttempt(), group.highestPostponements()) >= JobHolds.MANY_ATTEMPTS;
	}

	private List<ErrorGroup> amongSuccesses(List<ErrorGroup> groups) {
		if (groups.isEmpty()) {
			return List.of();
		}
		MapSqlParameterSource values = new MapSqlParameterSource("factor", SUCCESSES_FOR_EACH_RETRY)
			.addValue("types", SqlArrays.of("text", groups, ErrorGroup::type))
			.addValue("jobs", SqlArrays.of("bigint", groups, ErrorGroup::jobs))
			.addValue("since", SqlArrays.of("text", groups, (group) -> group.firstAt().toString()));
		return this.transaction.queryMany(FIND_SUCCEEDING_TYPES, values,
				(row, index) -> groups.get(row.getInt("place") - 1));
	}

	private static Issue retrying(ErrorGroup group, boolean capped) {
		String state = (group.highestAttempt() == 0) ? "postponed" : "being retried";
		return of("retrying", ((group.jobs() == 1) ? "is " : "are ") + state,
				"Repair the cause. The jobs then run at their next attempt, or at once if you ask for it.", group,
				capped);
	}

	static Issue failing(FailingChain chain) {
		ErrorGroup error = chain.error();
		return FoundIssue
			.error("failing", error.type() + " keeps failing",
					"Repair the cause. Each newer request replaces the failing job, so no dead letter appears.")
			.affecting(error.jobs(), false)
			.at(chain.queue(), error.type(), error.firstAt())
			.from(error);
	}

	private static Issue of(String kind, String verb, String nextStep, ErrorGroup group, boolean capped) {
		return FoundIssue
			.error(kind, "%s × %s %s".formatted(FoundIssue.count(group.jobs(), capped), group.type(), verb), nextStep)
			.affecting(group.jobs(), capped)
			.at(null, group.type(), group.firstAt())
			.from(group);
	}

}
