package dev.workhorse.internal.durable;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlArrays;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * The right of an attempt to change its job. Every write of the attempt presents the
 * lease, and the database refuses it if the job's fence has changed.
 *
 * @param jobId the job
 * @param fence the job's fencing token at the claim, which every claim and recovery
 * raises
 */
public record Lease(UUID jobId, long fence) {

	public static Lease of(ResultSet row, int index) throws SQLException {
		return new Lease(row.getObject("job_id", UUID.class), row.getLong("fence"));
	}

	public MapSqlParameterSource values() {
		return new MapSqlParameterSource("job_id", this.jobId).addValue("fence", this.fence);
	}

	/**
	 * Convert leases to the array parameters {@code :job_ids} and {@code :fences}.
	 */
	public static MapSqlParameterSource values(Collection<Lease> leases) {
		return new MapSqlParameterSource("job_ids", SqlArrays.uuid(leases.stream().map(Lease::jobId).toList()))
			.addValue("fences", SqlArrays.bigint(leases.stream().map(Lease::fence).toList()));
	}

}
