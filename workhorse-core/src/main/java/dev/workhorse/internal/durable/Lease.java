package dev.workhorse.internal.durable;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlArrays;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * The claim of an attempt on its job, which every write of the attempt must carry.
 *
 * @param jobId the job
 * @param fence the fence of the claim
 */
public record Lease(UUID jobId, long fence) {

	public static Lease of(ResultSet row, int index) throws SQLException {
		return new Lease(row.getObject("job_id", UUID.class), row.getLong("fence"));
	}

	public MapSqlParameterSource values() {
		return new MapSqlParameterSource("job_id", this.jobId).addValue("fence", this.fence);
	}

	/**
	 * Several leases as the arrays that statements for batches take.
	 */
	public static MapSqlParameterSource values(Collection<Lease> leases) {
		return new MapSqlParameterSource("job_ids", SqlArrays.uuid(leases.stream().map(Lease::jobId).toList()))
			.addValue("fences", SqlArrays.bigint(leases.stream().map(Lease::fence).toList()));
	}

}
