package dev.workhorse.racing;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * A job's queue and priority when it arrived, was claimed or changed either of them.
 * {@code history.sql} records this for the queues of {@link OwnLimits}.
 *
 * @param oldState its state before, {@code null} if it has just arrived or been retried
 * @param claimedAt the time of its claim, {@link Time#NEVER} if this is none
 * @param call the call that made the change, {@code null} if a worker did
 */
record Placement(UUID job, String queue, @Nullable String key, int priority, @Nullable String oldState, long claimedAt,
		long at, long transactionStart, @Nullable Call call) {

	/** Read all, in the order in which each job had them. */
	static List<Placement> load(Database database, History history) {
		return database.jdbc().query("select * from placement order by id", (row, index) -> read(row, history));
	}

	private static Placement read(ResultSet row, History history) throws SQLException {
		long at = time(row, "at");
		return new Placement(row.getObject("job_id", UUID.class), row.getString("queue"),
				row.getString("concurrency_key"), row.getInt("priority"), row.getString("old_state"),
				time(row, "claimed_at"), at, time(row, "transaction_start"),
				history.callAt(row.getString("session"), at));
	}

	private static long time(ResultSet row, String column) throws SQLException {
		Timestamp time = row.getTimestamp(column);
		return (time != null) ? Time.of(time.toInstant()) : Time.NEVER;
	}

	boolean isClaim() {
		return this.claimedAt != Time.NEVER;
	}

}
