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
 * Decides at {@code next_at} whether a recurring job is due, and when to check it again.
 * <p>
 * Nothing reports the end of a run to a fixed delay. The next run cannot be due sooner
 * than one delay after the last one was seen live, so it is enough to look again by then.
 *
 * @param planned the planned time of the occurrence, {@code null} if none is due
 * @param late how long it has been due
 * @param next the new {@code next_at}, {@code null} if the recurring job has ended
 * @param endedAt the time that a fixed delay counts from if no job starts now,
 * {@code null} if that is open
 */
record Tick(@Nullable Instant planned, Duration late, @Nullable Instant next, @Nullable Instant endedAt) {

	/** Bounds how much later the next run comes if a short job is removed unnoticed. */
	private static final Duration FIRST_CHECK_DELAY = Duration.ofMinutes(1);

	/**
	 * Read a row of {@code take-due.sql}.
	 */
	static Tick of(ResultSet row, Recurrence recurrence) throws SQLException {
		Duration delay = recurrence.fixedDelay();
		return (delay != null) ? forFixedDelay(row, recurrence, delay) : forClockTimes(row, recurrence);
	}

	private static Tick forClockTimes(ResultSet row, Recurrence recurrence) throws SQLException {
		Instant now = SqlValues.instant(row, "at");
		Instant due = SqlValues.instant(row, "run_at");
		Instant planned = PlannedTimes.latest(recurrence, due, now);
		Instant next = recurrence.findNext(now).orElse(null);
		// the start or the end may have changed while it was due
		if (!isManualRun(row) && !PlannedTimes.includes(recurrence, planned)) {
			return nothingDue(next, null);
		}
		return new Tick(planned, Duration.between((recurrence.catchUp()) ? due : planned, now), next, null);
	}

	private static Tick forFixedDelay(ResultSet row, Recurrence recurrence, Duration delay) throws SQLException {
		Instant now = SqlValues.instant(row, "at");
		Instant ended = SqlValues.instantOrNull(row, "ended_at");
		boolean replacesStranded = row.getObject("waiting_id") != null && PlannedTimes.includes(recurrence, now);
		if (isManualRun(row) || replacesStranded) {
			return new Tick(now, Duration.ZERO, nextCheck(now, now, delay), ended);
		}
		Instant due = SqlValues.instantOrNull(row, "delayed_due_at");
		if (due == null) {
			return nothingDue(nextCheck(SqlValues.instant(row, "last_at"), now, delay), null);
		}
		if (!PlannedTimes.includes(recurrence, due)) {
			return nothingDue(null, ended);
		}
		if (row.getBoolean("earlier_one_runs")) {
			// its end is not stored, so the delay counts from the first look after it
			Instant check = nextCheck(now, now, delay);
			return nothingDue(check, check);
		}
		if (due.isAfter(now)) {
			return nothingDue(due, ended);
		}
		Duration late = Duration.between(due, now);
		boolean coversOutage = late.compareTo(DueJob.LATE) > 0 && PlannedTimes.includes(recurrence, now);
		return new Tick((coversOutage) ? now : due, late, nextCheck(now, now, delay), now);
	}

	private static boolean isManualRun(ResultSet row) throws SQLException {
		return row.getString("run_now") != null;
	}

	static Tick nothingDue(@Nullable Instant next, @Nullable Instant endedAt) {
		return new Tick(null, Duration.ZERO, next, endedAt);
	}

	/**
	 * The looks at a run get rarer as it gets older, so that a backlog causes few writes.
	 */
	private static Instant nextCheck(Instant planned, Instant now, Duration delay) {
		Duration wait = Collections.max(List.of(FIRST_CHECK_DELAY, Duration.between(planned, now)));
		return now.plus(Collections.min(List.of(wait, delay)));
	}

}
