package dev.workhorse.internal.link;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.internal.observation.Listeners;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.observation.DependentOutcome;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Releases or ends the jobs whose prerequisites have ended. Used by one thread at a time.
 */
public final class LinkChecker {

	private static final SqlStatement CHECK_WAITERS = SqlStatement.load(LinkChecker.class, "check-waiters.sql");

	private static final int MAX_WAITERS = 200;

	private static final int MAX_LINKS = 1_000;

	private static final long MAX_BACK_OFF_MILLIS = 500;

	private final SchemaJdbc jdbc;

	private final WakeUps wakeUps;

	private final Listeners listeners;

	private long backOffMillis;

	private boolean releasedAny;

	private boolean upToDate;

	public LinkChecker(SchemaJdbc jdbc, WakeUps wakeUps, Listeners listeners) {
		this.jdbc = jdbc;
		this.wakeUps = wakeUps;
		this.listeners = listeners;
	}

	/**
	 * Check before the promoter has asked what is due, if the last check released a job.
	 * In a chain, the end of that job is the likely reason for the wake-up.
	 */
	public void checkIfLikely() {
		if (this.releasedAny && this.upToDate) {
			check();
		}
	}

	/**
	 * Check the next waiters that are due.
	 * @param untilDue the time until the next check, {@code null} if there is none
	 * @return how long to wait before looking for more, {@code null} for no limit
	 */
	public @Nullable Duration checkIfDue(@Nullable Duration untilDue) {
		this.upToDate = untilDue == null || untilDue.compareTo(Duration.ZERO) > 0;
		if (this.upToDate) {
			this.backOffMillis = 0;
			return untilDue;
		}
		boolean advanced = check().stream().anyMatch((check) -> !check.locked());
		this.backOffMillis = (advanced) ? 0 : Math.min(2 * this.backOffMillis + 1, MAX_BACK_OFF_MILLIS);
		return Duration.ofMillis(this.backOffMillis);
	}

	private List<Check> check() {
		this.releasedAny = false;
		MapSqlParameterSource values = new MapSqlParameterSource("max_waiters", MAX_WAITERS).addValue("max_links",
				MAX_LINKS);
		List<Check> checks = this.jdbc.query(CHECK_WAITERS, values, Check::read);
		checks.stream()
			.map(Check::queueToWake)
			.filter(Objects::nonNull)
			.distinct()
			.forEach((queue) -> this.wakeUps.accepted(queue, 0));
		checks.stream().map(Check::decided).filter(Objects::nonNull).forEach(this::report);
		return checks;
	}

	private void report(Decided job) {
		this.releasedAny |= job.outcome() == DependentOutcome.RELEASED;
		this.listeners
			.tell((listener) -> listener.onDependentDecided(job.id(), job.queue(), job.type(), job.outcome()));
	}

	private record Decided(UUID id, String queue, String type, DependentOutcome outcome) {
	}

	private record Check(boolean locked, @Nullable String queueToWake, @Nullable Decided decided) {

		static Check read(ResultSet row, int index) throws SQLException {
			String verdict = row.getString("verdict");
			return switch (verdict) {
				case "released" -> new Check(false, row.getString("queue"), decided(row, DependentOutcome.RELEASED));
				case "failed" -> new Check(false, null, decided(row, DependentOutcome.FAILED));
				case "cancelled" -> new Check(false, null, decided(row, DependentOutcome.CANCELLED));
				default -> new Check(verdict.equals("locked"), row.getString("wake_queue"), null);
			};
		}

		private static Decided decided(ResultSet row, DependentOutcome outcome) throws SQLException {
			return new Decided(row.getObject("id", UUID.class), row.getString("queue"), row.getString("type"), outcome);
		}

	}

}
