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
 * @param occurrence the occurrence as JSON text, {@code null} for none
 * @param turn its times
 * @param untilNext how long until its next turn, {@code null} if it has none
 * @param outcome what becomes of the occurrence, {@code null} if none is due after all
 * @param waitingId the last job, which gives way to a new one, {@code null} for none
 */
record DueJob(String name, JobDefinition job, @Nullable String occurrence, Tick tick, @Nullable Duration untilNext,
		@Nullable OccurrenceOutcome outcome, @Nullable UUID waitingId) {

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
			return new DueJob(name, job, null, Tick.nothingDue(null, null), null, OccurrenceOutcome.BROKEN, null);
		}
	}

	private static DueJob of(ResultSet row, JobDefinition job) throws SQLException {
		Recurrence recurrence = StoredSchedules.recurrence(row);
		Tick tick = Tick.of(row, recurrence);
		String name = row.getString("name");
		Instant next = tick.next();
		Duration untilNext = (next != null) ? Duration.between(SqlValues.instant(row, "at"), next) : null;
		Instant planned = tick.planned();
		if (planned == null) {
			return new DueJob(name, job, null, tick, untilNext, null, null);
		}
		boolean isLate = tick.late().compareTo(LATE) > 0 || row.getBoolean("unattended");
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
		Occurrence occurrence = new Occurrence(name, planned, SqlValues.instantOrNull(row, "previous"), isLate);
		return new DueJob(name, job.at(planned), OccurrenceText.write(occurrence, runNow), tick, untilNext, outcome,
				row.getObject("waiting_id", UUID.class));
	}

	OccurrenceRequest request() {
		return new OccurrenceRequest(this.job, Objects.requireNonNull(this.occurrence));
	}

	/**
	 * The time that a fixed delay counts from afterwards, {@code null} if that is open.
	 */
	@Nullable Instant endedAt() {
		return (starts()) ? null : this.tick.endedAt();
	}

	boolean starts() {
		return this.outcome == OccurrenceOutcome.STARTED || this.outcome == OccurrenceOutcome.CAUGHT_UP;
	}

}
