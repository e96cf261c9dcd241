package dev.workhorse.internal.link;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.observation.DependentOutcome;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Checks dependent jobs whose prerequisites have ended, and unblocks, fails or cancels
 * them.
 */
public final class LinkChecker {

	/**
	 * Checks the prerequisites of the dependent jobs that are due for a check.
	 */
	private static final SqlStatement CHECK_WAITERS = SqlStatement.load(LinkChecker.class, "check-waiters.sql");

	/**
	 * Checks the dependent jobs that were waiting for given jobs, which have just ended.
	 */
	private static final SqlStatement CHECK_WATCHERS = SqlStatement.load(LinkChecker.class, "check-watchers.sql");

	private static final int MAX_DEPENDENTS_PER_CHECK = 200;

	/**
	 * The max number of prerequisite links that one check reads, and of dependents that
	 * it schedules for a check. It must exceed {@link #MAX_DEPENDENTS_PER_CHECK}. The
	 * ends of prerequisites are queued in the table {@code link_notice}. With a lower
	 * limit, a row whose dependents keep becoming blocked again could stay first in that
	 * queue and starve the other rows.
	 */
	private static final int MAX_LINKS_PER_CHECK = 1_000;

	private static final long MAX_BACK_OFF_MILLIS = 500;

	private final SchemaJdbc jdbc;

	private final BiConsumer<String, List<String>> wakeQueue;

	private final Listeners listeners;

	private long backOffMillis;

	/**
	 * Create a checker.
	 * @param ready wakes the workers of a queue, given the type of each ready job; an
	 * empty string means that the type is unknown
	 */
	public LinkChecker(SchemaJdbc jdbc, BiConsumer<String, List<String>> ready, Listeners listeners) {
		this.jdbc = jdbc;
		this.wakeQueue = ready;
		this.listeners = listeners;
	}

	/**
	 * Check the next dependent jobs if any check is due.
	 * @param untilDue the time until the next check, {@code null} if there is none
	 * @param since the earliest due time to scan from, as PostgreSQL formats it
	 * @return how long to wait before the next call, {@code null} if no check is pending
	 */
	public @Nullable Duration checkIfDue(@Nullable Duration untilDue, String since) {
		if (untilDue == null || untilDue.compareTo(Duration.ZERO) > 0) {
			this.backOffMillis = 0;
			return untilDue;
		}
		List<DependentCheckResult> checks = runCheckAndNotify(CHECK_WAITERS, new MapSqlParameterSource("since", since));
		boolean advanced = checks.size() == MAX_DEPENDENTS_PER_CHECK
				|| checks.stream().anyMatch((check) -> !check.is("locked"));
		this.backOffMillis = (advanced) ? 0 : Math.min(2 * this.backOffMillis + 1, MAX_BACK_OFF_MILLIS);
		return Duration.ofMillis(this.backOffMillis);
	}

	/**
	 * Check the dependent jobs that are waiting for the given prerequisites, which have
	 * just ended.
	 * @return whether all of them were handled, so that the background loop need not
	 * check them at once
	 */
	boolean checkDependentsOf(List<UUID> ended) {
		List<DependentCheckResult> checks = runCheckAndNotify(CHECK_WATCHERS,
				new MapSqlParameterSource("ids", SqlArrays.uuid(ended)));
		return checks.size() < MAX_DEPENDENTS_PER_CHECK
				&& checks.stream().allMatch((check) -> check.is("released") || check.is("watching"));
	}

	private List<DependentCheckResult> runCheckAndNotify(SqlStatement statement, MapSqlParameterSource values) {
		values.addValue("max_waiters", MAX_DEPENDENTS_PER_CHECK).addValue("max_links", MAX_LINKS_PER_CHECK);
		List<DependentCheckResult> checks = this.jdbc.query(statement, values, DependentCheckResult::read);
		checks.stream()
			.filter((check) -> check.queueToWake() != null)
			.collect(Collectors.groupingBy(DependentCheckResult::queueToWake,
					Collectors.mapping(DependentCheckResult::releasedType, Collectors.toList())))
			.forEach(this.wakeQueue);
		checks.stream().map(DependentCheckResult::decided).filter(Objects::nonNull).forEach(this::notifyListeners);
		return checks;
	}

	private void notifyListeners(DependentWithOutcome job) {
		this.listeners
			.tell((listener) -> listener.onDependentDecided(job.id(), job.queue(), job.type(), job.outcome()));
	}

	/**
	 * A job that waited for prerequisites, and that a check has unblocked, failed or
	 * cancelled.
	 */
	private record DependentWithOutcome(UUID id, String queue, String type, DependentOutcome outcome) {
	}

	private record DependentCheckResult(String verdict, @Nullable String queueToWake,
			@Nullable DependentWithOutcome decided) {

		static DependentCheckResult read(ResultSet row, int index) throws SQLException {
			String verdict = row.getString("verdict");
			return switch (verdict) {
				case "released" ->
					new DependentCheckResult(verdict, row.getString("queue"), decided(row, DependentOutcome.RELEASED));
				// Wake the queue of a failed dependent too, because the failure may have
				// created a job that runs the failure handler.
				case "failed" ->
					new DependentCheckResult(verdict, row.getString("queue"), decided(row, DependentOutcome.FAILED));
				case "cancelled" -> new DependentCheckResult(verdict, null, decided(row, DependentOutcome.CANCELLED));
				default -> new DependentCheckResult(verdict, row.getString("wake_queue"), null);
			};
		}

		boolean is(String expected) {
			return this.verdict.equals(expected);
		}

		String releasedType() {
			return (this.decided != null && is("released")) ? this.decided.type() : "";
		}

		private static DependentWithOutcome decided(ResultSet row, DependentOutcome outcome) throws SQLException {
			return new DependentWithOutcome(row.getObject("id", UUID.class), row.getString("queue"),
					row.getString("type"), outcome);
		}

	}

}
