package dev.workhorse.internal.operations.attention;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Estimates how fast backlogs grow or shrink, from the counts that nodes store each
 * minute.
 */
final class BacklogPace {

	private static final SqlStatement FIND_BACKLOG_PACE = SqlStatement.load(BacklogPace.class, "find-backlog-pace.sql");

	private static final int MAX_MINUTES = 15;

	/**
	 * Earlier minutes count only until they have this many jobs, so that the estimate
	 * soon shows the effect of a remedy.
	 */
	private static final int ENOUGH_JOBS = 100;

	private final Map<String, List<Minute>> minutesByQueue;

	BacklogPace(CallerTransaction transaction, Collection<String> queues) {
		MapSqlParameterSource values = new MapSqlParameterSource("queues", SqlArrays.text(queues))
			.addValue("minutes", MAX_MINUTES + 1)
			.addValue("max_scanned", StoppedWork.MAX_SCANNED_JOBS);
		this.minutesByQueue = transaction.queryMany(FIND_BACKLOG_PACE, values, Minute::read)
			.stream()
			.collect(Collectors.groupingBy(Minute::queue));
	}

	/**
	 * Return the growth in jobs per minute, or {@code null} if the backlog is too new.
	 * Only minutes that began with a backlog count, so the burst that caused it does not
	 * look like growth.
	 * @param tunedAt when the limits last changed, which outdates the minutes before
	 */
	@Nullable Double growthPerMinute(String queue, Instant oldestDueAt, Instant tunedAt) {
		List<Minute> latestFirst = Objects.requireNonNull(this.minutesByQueue.get(queue));
		long joined = 0;
		long left = 0;
		int minutes = 0;
		while (minutes < MAX_MINUTES && joined + left < ENOUGH_JOBS) {
			Minute minute = latestFirst.get(minutes);
			boolean beganWithBacklog = oldestDueAt.isBefore(minute.start())
					|| (minute.wasLate() && latestFirst.get(minutes + 1).wasLate());
			if (!beganWithBacklog || minute.start().isBefore(tunedAt)) {
				break;
			}
			joined += minute.joined();
			left += minute.left();
			minutes++;
		}
		return (minutes > 0) ? (double) (joined - left) / minutes : null;
	}

	private record Minute(String queue, Instant start, long joined, long left, boolean wasLate) {

		static Minute read(ResultSet row, int index) throws SQLException {
			return new Minute(row.getString("queue"), SqlValues.instant(row, "minute"), row.getLong("joined"),
					row.getLong("left_backlog"), row.getLong("longest_wait_ms") >= QueueIssues.LATE_AFTER.toMillis());
		}

	}

}
