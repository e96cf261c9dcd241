package dev.workhorse.internal.worker.recording;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.removal.JobRemoval;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.worker.attempt.Ending;
import org.jspecify.annotations.Nullable;

/**
 * Puts claimed jobs whose handlers have not begun back into their queue. The jobs are
 * then no longer running, so a cancellation or a purge that was requested meanwhile is
 * carried out at once.
 */
final class UnstartedJobs {

	/**
	 * Puts claimed jobs whose handlers have not started back into their queue.
	 */
	private static final SqlStatement RELEASE_UNBEGUN = SqlStatement.load(UnstartedJobs.class, "release-unbegun.sql");

	private final SchemaJdbc jdbc;

	UnstartedJobs(SchemaJdbc jdbc) {
		this.jdbc = jdbc;
	}

	/**
	 * Put the given unstarted jobs back into their queue, within the current transaction.
	 * @return for each job, whether it was put back or cancelled. A job without an entry
	 * was skipped, because its row is locked or its lease is lost.
	 */
	Map<Lease, Ending> release(List<Lease> leases) {
		Map<Lease, Ending> endings = new HashMap<>();
		if (!leases.isEmpty()) {
			for (Released job : this.jdbc.query(RELEASE_UNBEGUN, Lease.values(leases), Released::read)) {
				endings.put(job.lease(), Ending.of(applyCancelOrPurge(job)));
			}
		}
		return endings;
	}

	private Ending.Kind applyCancelOrPurge(Released job) {
		if (job.cancelRequest() != null) {
			new JobRemoval(this.jdbc, job.cancelRequest()).cancel(job.lease().jobId());
			return Ending.Kind.CANCELLED;
		}
		if (job.purgeRequest() != null) {
			new JobRemoval(this.jdbc, job.purgeRequest()).purge(job.lease().jobId());
		}
		return Ending.Kind.RELEASED;
	}

	/**
	 * A job that was put back into its queue, with any request to cancel or delete
	 * (purge) it that arrived while it was claimed.
	 */
	private record Released(Lease lease, @Nullable String cancelRequest, @Nullable String purgeRequest) {

		static Released read(ResultSet row, int index) throws SQLException {
			return new Released(Lease.of(row, index), row.getString("cancel_request"), row.getString("purge_request"));
		}

	}

}
