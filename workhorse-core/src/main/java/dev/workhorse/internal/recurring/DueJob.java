package dev.workhorse.internal.recurring;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.internal.accept.Occurrences.OccurrenceRequest;
import dev.workhorse.internal.job.JobDefinition;
import dev.workhorse.internal.job.OccurrenceText;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.observation.OccurrenceOutcome;
import dev.workhorse.recurring.Occurrence;
import dev.workhorse.recurring.Recurrence;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A recurring job that is due, and what becomes of it.
 *
 * @param name its name
 * @param job what is to be run, with the planned time
 * @param occurrence the occurrence as JSON text, {@code null} if the schedule is broken
 * @param late how long it has been due
 * @param next the next planned time, {@code null} if none can be found
 * @param untilNext how long until then
 * @param outcome what becomes of the occurrence
 * @param waitingId the last job, which gives way to a new one, {@code null} for none
 */
record DueJob(String name, JobDefinition job, @Nullable String occurrence, Duration late, @Nullable Instant next,
		Duration untilNext, OccurrenceOutcome outcome, @Nullable UUID waitingId) {

	private static final Logger logger = LoggerFactory.getLogger(DueJob.class);

	/** An occurrence that comes later was missed because no node was there. */
	static final Duration LATE = Duration.ofMinutes(1);

	/**
	 * Read a row. One whose times are beyond this node must not hold up the others, nor
	 * be tried for ever.
	 */
	static DueJob of(ResultSet row) throws SQLException {
		JobDefinition job = JobDefinition.of(row);
		try {
			return of(row, job);
		}
		catch (IllegalArgumentException | IllegalStateException ex) {
			String name = row.getString("name");
			logger.error("Recurring job '{}' is paused, because its next run time cannot be computed", name, ex);
			return new DueJob(name, job, null, Duration.ZERO, null, Duration.ZERO, OccurrenceOutcome.BROKEN, null);
		}
	}

	private static DueJob of(ResultSet row, JobDefinition job) throws SQLException {
		Recurrence recurrence = PostgresRecurringJobs.recurrence(row);
		Instant now = SqlValues.instant(row, "at");
		Instant due = Objects.requireNonNull(job.runAt());
		Instant planned = latest(recurrence, due, now);
		Duration late = Duration.between((recurrence.catchUp()) ? due : planned, now);
		boolean isLate = late.compareTo(LATE) > 0 || row.getBoolean("unattended");
		String runNow = row.getString("run_now");
		OccurrenceOutcome outcome = OccurrenceOutcome.STARTED;
		if (isLate && recurrence.catchUp()) {
			outcome = OccurrenceOutcome.CAUGHT_UP;
		}
		else if (isLate && runNow == null) {
			outcome = OccurrenceOutcome.MISSED;
		}
		if (row.getBoolean("running")) {
			outcome = OccurrenceOutcome.SKIPPED;
		}
		String name = row.getString("name");
		Occurrence occurrence = new Occurrence(name, planned, SqlValues.instantOrNull(row, "previous"), isLate);
		Instant next = recurrence.next(now);
		return new DueJob(name, job.at(planned), OccurrenceText.write(occurrence, runNow), late, next,
				Duration.between(now, next), outcome, row.getObject("waiting_id", UUID.class));
	}

	/**
	 * The last planned time that has come. There may be millions since the first, so the
	 * time between is halved until none is left.
	 */
	static Instant latest(Recurrence recurrence, Instant first, Instant now) {
		Instant latest = first;
		Instant end = now;
		while (!recurrence.next(latest).isAfter(now)) {
			Instant middle = latest.plus(Duration.between(latest, end).dividedBy(2));
			Instant next = recurrence.next(middle);
			if (next.isAfter(now)) {
				end = middle;
			}
			else {
				latest = next;
			}
		}
		return latest;
	}

	OccurrenceRequest request() {
		return new OccurrenceRequest(this.job, Objects.requireNonNull(this.occurrence));
	}

	boolean starts() {
		return this.outcome == OccurrenceOutcome.STARTED || this.outcome == OccurrenceOutcome.CAUGHT_UP;
	}

}
