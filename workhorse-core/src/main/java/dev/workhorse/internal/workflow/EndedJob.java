package dev.workhorse.internal.workflow;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.json.ChangedResult;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.operations.JobState;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.workflow.JobNotSucceededException;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * An awaited job that has finished or does not exist.
 *
 * @param jobId the job
 * @param state how it ended, {@code null} if it does not exist
 * @param newerId the job that has replaced this job or runs it again, which the caller
 * should wait for instead
 * @param result its result as JSON text
 * @param lost the member that its result has lost, {@code null} for none
 * @param errorType the type of its error
 * @param errorMessage the message of its error, or why it was cancelled
 */
record EndedJob(UUID jobId, @Nullable JobState state, @Nullable UUID newerId, @Nullable String result,
		@Nullable String lost, @Nullable String errorType, @Nullable String errorMessage) {

	private static final SqlStatement FIND_ENDED_JOBS = SqlStatement.load(EndedJob.class, "find-ended-jobs.sql");

	static List<EndedJob> find(SchemaJdbc jdbc, Collection<UUID> jobIds) {
		return jdbc.query(FIND_ENDED_JOBS, new MapSqlParameterSource("job_ids", SqlArrays.uuid(jobIds))
			.addValue("max_bytes", HeapShare.MAX_STATEMENT_BYTES), EndedJob::read);
	}

	private static EndedJob read(ResultSet row, int index) throws SQLException {
		String state = row.getString("state");
		return new EndedJob(row.getObject("job_id", UUID.class), (state != null) ? JobState.of(state) : null,
				row.getObject("newer_id", UUID.class), row.getString("result"), row.getString("lost"),
				row.getString("error_type"), row.getString("error_message"));
	}

	// The cast is unchecked because Class.cast would throw if the type is primitive, such
	// as int.class.
	@SuppressWarnings("unchecked")
	<T> @Nullable T resultAs(Class<T> type, PayloadCodec codec) {
		// Also throw for a job that succeeded but has an error type. That means that its
		// data, including the result, was erased afterwards.
		if (this.state != JobState.SUCCEEDED || this.errorType != null) {
			throw new JobNotSucceededException(this.jobId, this.state, this.errorType, this.errorMessage);
		}
		ChangedResult.refuse(this.jobId, this.lost, type);
		return (this.result != null && type != Void.class) ? (T) codec.read(this.result, type) : null;
	}

}
