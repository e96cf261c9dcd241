package dev.workhorse.internal.operations.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;

import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.operations.QueueError;
import dev.workhorse.operations.QueuePause;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code list-paused-queues.sql}.
 *
 * @param queue the queue
 * @param source what holds it
 * @param pausedAt when it was paused
 * @param by who paused it
 * @param reason why
 * @param until when the pause ends, if it does
 * @param nextProbeAt when the breaker probes next, if it does
 * @param lastError the last error in the queue, if it was read
 */
record StoredPause(String queue, String source, Instant pausedAt, String by, String reason, @Nullable Instant until,
		@Nullable Instant nextProbeAt, @Nullable QueueError lastError) implements QueuePause {

	static StoredPause read(ResultSet row, int index) throws SQLException {
		return new StoredPause(row.getString("queue"), row.getString("source"), SqlValues.instant(row, "paused_at"),
				row.getString("paused_by"), row.getString("reason"), SqlValues.instantOrNull(row, "until"),
				SqlValues.instantOrNull(row, "next_probe_at"), null);
	}

	StoredPause with(@Nullable QueueError lastError) {
		return new StoredPause(this.queue, this.source, this.pausedAt, this.by, this.reason, this.until,
				this.nextProbeAt, lastError);
	}

}
