package dev.workhorse.internal.operations.start;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.internal.operations.start.StartResult.Outcome;
import dev.workhorse.internal.sql.SqlValues;
import org.jspecify.annotations.Nullable;

/**
 * The job that an operator copies.
 *
 * @param id its id
 * @param queue its queue
 * @param concurrencyKey its concurrency key
 * @param tags its tags
 * @param traceContext its trace and MDC values as JSON text
 * @param failed whether it has failed permanently
 * @param dismissed whether an operator has dismissed it
 * @param successor the job that has taken over its work after its failure: a newer job,
 * or one created to run it again (a redrive)
 * @param obstacle why it cannot be run again, such as {@code erased}, if there is a
 * reason; from the SQL function {@code recovery_obstacle}
 */
record Original(UUID id, String queue, @Nullable String concurrencyKey, List<String> tags,
		@Nullable String traceContext, boolean failed, boolean dismissed, @Nullable UUID successor,
		@Nullable String obstacle) {

	static Original read(ResultSet row, int index) throws SQLException {
		return new Original(row.getObject("id", UUID.class), row.getString("queue"), row.getString("concurrency_key"),
				SqlValues.texts(row, "tags"), row.getString("trace_context"), row.getBoolean("failed"),
				row.getBoolean("dismissed"), row.getObject("successor_id", UUID.class), row.getString("obstacle"));
	}

	/**
	 * Return why this job cannot be copied now, or {@code null} if it can.
	 */
	@Nullable StartResult findRefusal(boolean onlyIfDeadLetter) {
		if (this.successor != null) {
			return new StartResult(Outcome.NEWER_JOB, this.successor);
		}
		if (onlyIfDeadLetter && (!this.failed || this.dismissed)) {
			return new StartResult(Outcome.NOT_A_DEAD_LETTER, null);
		}
		return (Outcome.FAILURE_JOB_OPEN.label().equals(this.obstacle))
				? new StartResult(Outcome.FAILURE_JOB_OPEN, null) : null;
	}

	EnqueueOptions.Schedulable addOptionsTo(EnqueueOptions.Schedulable options) {
		EnqueueOptions.Schedulable copied = options.queue(this.queue);
		if (!this.tags.isEmpty()) {
			copied = copied.tags(this.tags.toArray(String[]::new));
		}
		return (this.concurrencyKey != null) ? copied.concurrencyKey(this.concurrencyKey) : copied;
	}

}
