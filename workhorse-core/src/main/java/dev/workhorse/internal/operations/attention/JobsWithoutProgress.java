package dev.workhorse.internal.operations.attention;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.operations.HangingJobs;
import org.jspecify.annotations.Nullable;

/**
 * Running jobs that show no progress.
 *
 * @param jobIds the jobs
 * @param startedBy when the last of their attempts started
 */
record JobsWithoutProgress(List<UUID> jobIds, Instant startedBy) implements HangingJobs {

	static @Nullable JobsWithoutProgress read(ResultSet row) throws SQLException {
		Instant startedBy = SqlValues.instantOrNull(row, "started_by");
		return (startedBy != null) ? new JobsWithoutProgress(SqlValues.ids(row, "job_ids"), startedBy) : null;
	}

}
