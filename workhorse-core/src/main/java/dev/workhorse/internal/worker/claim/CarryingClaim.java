package dev.workhorse.internal.worker.claim;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.sql.DatabaseFailure;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.internal.worker.attempt.Ending;
import dev.workhorse.internal.worker.recording.CarriedResults;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * The statement that stores waiting successes and claims the next jobs of a queue without
 * limits, in one round trip and with one commit.
 */
final class CarryingClaim {

	private static final SqlStatement RECORD_AND_CLAIM = SqlStatement.load(CarryingClaim.class, "record-and-claim.sql");

	private CarryingClaim() {
	}

	/**
	 * Run the statement, and give the results back to the recorder however it ends.
	 * @return the jobs in their order, or {@code null} if the results are in the way and
	 * nothing was written
	 */
	static @Nullable List<ClaimedJob> run(SchemaJdbc jdbc, String queue, MapSqlParameterSource claim,
			CarriedResults results) {
		try (results) {
			Map<ClaimCursor, ClaimedJob> inOrder = new TreeMap<>(ClaimCursor.ORDER);
			Map<Lease, Ending> endings = new HashMap<>();
			jdbc.forEachRow(RECORD_AND_CLAIM, claim.addValues(results.values().getValues()), (row) -> {
				if (row.getObject("job_id") != null) {
					inOrder.put(ClaimCursor.of(row), ClaimedJob.of(row, queue));
				}
				else {
					endings.put(new Lease(row.getObject("ended_id", UUID.class), row.getLong("ended_fence")),
							Ending.read(row));
				}
			});
			results.confirm(endings);
			return List.copyOf(inOrder.values());
		}
		catch (DataAccessException ex) {
			// The recorder waits for the lock, or finds out which result is refused.
			if (Session.isLockTimeout(ex) || DatabaseFailure.isValueRejected(ex)) {
				return null;
			}
			throw ex;
		}
	}

}
