package dev.workhorse.internal.job;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

import dev.workhorse.internal.sql.SqlValues;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a job as the caller requested it. Used for both new requests and
 * stored jobs.
 *
 * @param queue the queue
 * @param type the job type
 * @param payload the payload as JSON text
 * @param priority the priority
 * @param concurrencyKey the key for per-key limits and ordering, {@code null} for none
 * @param runAt the requested start time, {@code null} for none
 * @param tags the tags, sorted
 * @param options the other options
 */
public record JobDefinition(String queue, String type, String payload, int priority, @Nullable String concurrencyKey,
		@Nullable Instant runAt, List<String> tags, RunOptions options) {

	/**
	 * Read a stored definition.
	 * @param row a row with a column for each component
	 * @return the definition
	 * @throws SQLException if a column cannot be read
	 */
	public static JobDefinition of(ResultSet row) throws SQLException {
		return new JobDefinition(row.getString("queue"), row.getString("type"), row.getString("payload"),
				row.getInt("priority"), row.getString("concurrency_key"), SqlValues.instantOrNull(row, "run_at"),
				SqlValues.texts(row, "tags"), RunOptions.parse(row.getString("options")));
	}

	/**
	 * Return a copy with another start time.
	 * @param runAt the time
	 * @return the definition
	 */
	public JobDefinition withRunAt(Instant runAt) {
		return new JobDefinition(this.queue, this.type, this.payload, this.priority, this.concurrencyKey, runAt,
				this.tags, this.options);
	}

	public JobDefinition withPayload(String payload) {
		return new JobDefinition(this.queue, this.type, payload, this.priority, this.concurrencyKey, this.runAt,
				this.tags, this.options);
	}

	public JobDefinition withOptions(RunOptions options) {
		return new JobDefinition(this.queue, this.type, this.payload, this.priority, this.concurrencyKey, this.runAt,
				this.tags, options);
	}

}
