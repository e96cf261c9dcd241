package dev.workhorse.internal.operations.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;

import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.operations.QueueError;
import dev.workhorse.operations.QueuePause;
import org.jspecify.annotations.Nullable;

/**
 * The pause of a queue, as read by {@code list-paused-queues.sql}.
 *
 * @param queue the queue
 * @param source the kind of pause, such as an operator's or the circuit breaker's
 * @param pausedAt when it was paused
 * @param by who paused it
 * @param reason why the queue was paused
 * @param until when the pause ends, if it does
 * @param nextProbeAt when the circuit breaker next tries a job, if it does
 * @param lastError the last error in the queue, if it was read
 */
record StoredPause(String queue, String source, Instant pausedAt, String by, String reason, @Nullable Instant until,
		@Nullable Instant nextProbeAt, @Nullable QueueError lastError) implements QueuePause {

	static StoredPause read(ResultSet row, int index) throws SQLException {
		return new StoredPause(row.getString("queue"), row.getString("source"), SqlValues.instant(row, "paused_at"),
				row.getString("paused_by"), row.getString("reason"), SqlValues.instantOrNull(row, "until"),
				SqlValues.instantOrNull(row, "next_probe_at"), null);
	}

	StoredPause withLastError(@Nullable QueueError lastError) {
		return new StoredPause(this.queue, this.source, this.pausedAt, this.by, this.reason, this.until,
				this.nextProbeAt, lastError);
	}

}
