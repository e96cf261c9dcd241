package dev.workhorse.internal.worker.attempt;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;

import dev.workhorse.internal.loop.NodeClock;
import org.jspecify.annotations.Nullable;

/**
 * A job whose wait has ended in the statement that stored the success of another job.
 *
 * @param id its id
 * @param queue its queue
 * @param type its type
 * @param dueMillis how long after that statement it is due, negative if it was overdue
 * @param sentAt when the statement was sent, in terms of {@link NodeClock}
 */
public record NextJob(UUID id, String queue, String type, long dueMillis, long sentAt) {

	/**
	 * Read the columns {@code next_*}.
	 * @return {@code null} if no wait has ended
	 */
	public static @Nullable NextJob read(ResultSet row, long sentAt) throws SQLException {
		UUID id = row.getObject("next_job_id", UUID.class);
		return (id != null) ? new NextJob(id, row.getString("next_queue"), row.getString("next_type"),
				row.getLong("next_due_ms"), sentAt) : null;
	}

	/**
	 * Return the longest time for which the job may have been due by now.
	 */
	public Duration age() {
		return Duration.ofNanos(NodeClock.nanos() - this.sentAt).minusMillis(this.dueMillis);
	}

}
