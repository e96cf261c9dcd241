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
 * A recurring job that is due, with the decision whether to start, skip or miss this run
 * (occurrence).
 *
 * @param name the name of the recurring job
 * @param job the job to create, with the planned time
 * @param occurrence the occurrence as JSON text, {@code null} for none
 * @param tick the planned time, and when to check the schedule next
 * @param untilNext the time until the schedule must be checked again, {@code null} if
 * never
 * @param outcome the outcome of the occurrence, {@code null} if none is due after all
 * @param waitingId the previous run, if it is still waiting to start or retry and the new
 * job replaces it; otherwise {@code null}
 */
record DueJob(String name, JobDefinition job, @Nullable String occurrence, Tick tick, @Nullable Duration untilNext,
		@Nullable OccurrenceOutcome outcome, @Nullable UUID waitingId) {

	private static final Logger logger = LoggerFactory.getLogger(DueJob.class);

	/**
	 * A run of a recurring job counts as late if it is noticed more than this long after
	 * its planned time, which means that no node was running to start it.
	 */
	static final Duration LATE_THRESHOLD = Duration.ofMinutes(1);

	/**
	 * Read a due recurring job. If this node cannot compute its times, it is reported as
	 * broken and gets paused, so that it neither blocks the others nor is retried
	 * forever.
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
		boolean isLate = tick.late().compareTo(LATE_THRESHOLD) > 0 || row.getBoolean("unattended");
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
		return new DueJob(name, job.withRunAt(planned),
				OccurrenceText.write(occurrence, runNow, row.getLong("failed_before")), tick, untilNext, outcome,
				row.getObject("waiting_id", UUID.class));
	}

	/**
	 * The request that enqueues the job for this run.
	 */
	OccurrenceRequest request() {
		return new OccurrenceRequest(this.job, Objects.requireNonNull(this.occurrence));
	}

	/**
	 * For a schedule with a fixed delay, return the time from which the delay until its
	 * next run counts. Returns {@code null} if that is not known yet, as when a run
	 * starts now.
	 */
	@Nullable Instant fixedDelayCountsFrom() {
		return (startsJob()) ? null : this.tick.endedAt();
	}

	boolean startsJob() {
		return this.outcome == OccurrenceOutcome.STARTED || this.outcome == OccurrenceOutcome.CAUGHT_UP;
	}

}
