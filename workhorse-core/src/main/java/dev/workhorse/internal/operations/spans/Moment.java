package dev.workhorse.internal.operations.spans;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

import dev.workhorse.internal.sql.SqlValues;
import org.jspecify.annotations.Nullable;

/**
 * A point in time at which a job changed its activity, as read by
 * {@code list-job-moments.sql}.
 *
 * @param kind what happened
 * @param at when it happened
 * @param attempt the attempt that ended here
 * @param name the step that starts waiting here
 * @param startedAt the start of the claim that ended here
 * @param fencedAt the fencing token of that claim, read as a time
 * @param dueAt when the wait that begins here ends
 * @param open whether that wait has no end yet
 * @param postponedSince the time of the first of the postponements that this row
 * summarizes
 * @param counted whether this row counts toward the statement's row limit
 */
record Moment(String kind, Instant at, @Nullable Integer attempt, @Nullable String name, @Nullable Instant startedAt,
		@Nullable Instant fencedAt, @Nullable Instant dueAt, boolean open, @Nullable Instant postponedSince,
		boolean counted) {

	static Moment read(ResultSet row, int index) throws SQLException {
		Long fence = row.getObject("fence", Long.class);
		return new Moment((row.getBoolean("unbegun")) ? "unbegun" : row.getString("kind"), SqlValues.instant(row, "at"),
				row.getObject("attempt", Integer.class), row.getString("name"),
				SqlValues.instantOrNull(row, "started_at"),
				(fence != null) ? Instant.EPOCH.plus(fence, ChronoUnit.MICROS) : null,
				SqlValues.instantOrNull(row, "due_at"), row.getBoolean("open"),
				(row.getLong("times") > 1) ? SqlValues.instantOrNull(row, "since") : null, row.getBoolean("counted"));
	}

	boolean hasKind(String kind) {
		return this.kind.equals(kind);
	}

	/**
	 * Return how the handler's call ended at this moment, or {@code null} if no call
	 * ended here.
	 */
	@Nullable String handlerCallOutcome() {
		return switch (this.kind) {
			// The attempt number is 0 if the job failed without running, as after a
			// failed prerequisite.
			case "attempt-failed" ->
				(this.startedAt != null || (this.attempt != null && this.attempt > 0)) ? "failed" : null;
			case "lease-expired" -> "lost";
			case "attempt-released" -> "released";
			case "postponed" -> "postponed";
			case "sleep", "signal", "question", "event", "children" -> "suspended";
			case "succeeded", "failed", "cancelled", "superseded" -> (this.startedAt != null) ? this.kind : null;
			default -> null;
		};
	}

	Moment withAttemptAndStart(@Nullable Integer attempt, @Nullable Instant startedAt) {
		return new Moment(this.kind, this.at, attempt, this.name, startedAt, this.fencedAt, this.dueAt, this.open,
				this.postponedSince, this.counted);
	}

}
