package dev.workhorse.internal.recurring;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.recurring.Recurrence;
import org.jspecify.annotations.Nullable;

/**
 * The decision that is made when a recurring job's {@code next_at} arrives: whether a run
 * (occurrence) is due, and when to check again.
 * <p>
 * A schedule with a fixed delay is not notified when its run ends. Its next run cannot be
 * due sooner than one delay after the last run was last seen unfinished, so checking
 * again by then is enough.
 *
 * @param planned the planned time of the occurrence, {@code null} if none is due
 * @param late how long the occurrence has been due
 * @param next the new {@code next_at}, {@code null} if the recurring job has ended
 * @param endedAt the time from which a fixed delay counts if no job starts now,
 * {@code null} if that time is not known yet
 */
record Tick(@Nullable Instant planned, Duration late, @Nullable Instant next, @Nullable Instant endedAt) {

	/**
	 * How soon a fixed-delay schedule first checks whether its run has ended. If a short
	 * job is deleted before a check has seen its end time, the delay counts from that
	 * check, so this value limits how late the next run is.
	 */
	private static final Duration FIRST_COMPLETION_CHECK_DELAY = Duration.ofMinutes(1);

	/**
	 * Decide whether a run is due, and when to check again, for a recurring job that
	 * {@code take-due.sql} has returned.
	 */
	static Tick of(ResultSet row, Recurrence recurrence) throws SQLException {
		Duration delay = recurrence.fixedDelay();
		return (delay != null) ? forFixedDelay(row, recurrence, delay) : forCronOrInterval(row, recurrence);
	}

	private static Tick forCronOrInterval(ResultSet row, Recurrence recurrence) throws SQLException {
		Instant now = SqlValues.instant(row, "at");
		Instant due = SqlValues.instant(row, "run_at");
		Instant planned = PlannedTimes.latestDueTime(recurrence, due, now);
		Instant next = recurrence.findNext(now).orElse(null);
		// The schedule's start or end may have been changed after the occurrence became
		// due.
		if (!isManualRun(row) && !PlannedTimes.isBetweenStartAndEnd(recurrence, planned)) {
			return nothingDue(next, null);
		}
		return new Tick(planned, Duration.between((recurrence.catchUp()) ? due : planned, now), next, null);
	}

	private static Tick forFixedDelay(ResultSet row, Recurrence recurrence, Duration delay) throws SQLException {
		Instant now = SqlValues.instant(row, "at");
		Instant ended = SqlValues.instantOrNull(row, "ended_at");
		boolean replacesStranded = row.getObject("waiting_id") != null
				&& PlannedTimes.isBetweenStartAndEnd(recurrence, now);
		if (isManualRun(row) || replacesStranded) {
			return new Tick(now, Duration.ZERO, nextCompletionCheck(now, now, delay), ended);
		}
		Instant due = SqlValues.instantOrNull(row, "delayed_due_at");
		if (due == null) {
			return nothingDue(nextCompletionCheck(SqlValues.instant(row, "last_at"), now, delay), null);
		}
		if (!PlannedTimes.isBetweenStartAndEnd(recurrence, due)) {
			return nothingDue(null, ended);
		}
		if (row.getBoolean("earlier_one_runs")) {
			// A previous run of this recurring job is still running, and its end time
			// will not be stored. So count the fixed delay from the first check that
			// finds it ended.
			Instant check = nextCompletionCheck(now, now, delay);
			return nothingDue(check, check);
		}
		if (due.isAfter(now)) {
			return nothingDue(due, ended);
		}
		Duration late = Duration.between(due, now);
		boolean coversOutage = late.compareTo(DueJob.LATE_THRESHOLD) > 0
				&& PlannedTimes.isBetweenStartAndEnd(recurrence, now);
		return new Tick((coversOutage) ? now : due, late, nextCompletionCheck(now, now, delay), now);
	}

	private static boolean isManualRun(ResultSet row) throws SQLException {
		return row.getString("run_now") != null;
	}

	static Tick nothingDue(@Nullable Instant next, @Nullable Instant endedAt) {
		return new Tick(null, Duration.ZERO, next, endedAt);
	}

	/**
	 * Return when to check again whether a run has ended. The checks become less frequent
	 * as the run gets older, so that a backlog causes few writes.
	 */
	private static Instant nextCompletionCheck(Instant planned, Instant now, Duration delay) {
		Duration wait = Collections.max(List.of(FIRST_COMPLETION_CHECK_DELAY, Duration.between(planned, now)));
		return now.plus(Collections.min(List.of(wait, delay)));
	}

}
