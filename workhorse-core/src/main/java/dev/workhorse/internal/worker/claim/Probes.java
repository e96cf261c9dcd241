package dev.workhorse.internal.worker.claim;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.internal.worker.pause.Breaker;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Claims the one job that probes a queue whose breaker is open. The claim is an ordinary
 * one, so a probe keeps the order and the limits of its queue.
 */
final class Probes {

	private static final SqlStatement LOCK_PROBE = SqlStatement.load(Probes.class, "lock-probe.sql");

	private static final SqlStatement START_PROBE = SqlStatement.load(Probes.class, "start-probe.sql");

	private Probes() {
	}

	/**
	 * Claim a probe, unless another node has been faster.
	 * @param claim claims one job other than the given ones
	 */
	static Optional<ClaimedJob> claim(SchemaJdbc jdbc, String queue, Breaker breaker,
			Function<List<UUID>, Optional<ClaimedJob>> claim) {
		breaker.onProbeTaken();
		return jdbc.inTransaction(() -> jdbc
			.query(LOCK_PROBE, new MapSqlParameterSource("queue", queue),
					(row, index) -> SqlValues.texts(row, "probed").stream().map(UUID::fromString).toList())
			.stream()
			.findFirst()
			.flatMap((probed) -> {
				Optional<ClaimedJob> other = start(jdbc, probed, claim);
				// once every job has had its turn, they begin again
				return (other.isPresent() || probed.isEmpty()) ? other : start(jdbc, List.of(), claim);
			}));
	}

	private static Optional<ClaimedJob> start(SchemaJdbc jdbc, List<UUID> probed,
			Function<List<UUID>, Optional<ClaimedJob>> claim) {
		Optional<ClaimedJob> job = claim.apply(probed);
		job.ifPresent((probe) -> jdbc.update(START_PROBE,
				probe.lease().values().addValue("queue", probe.queue()).addValue("probed", SqlArrays.uuid(probed))));
		return job;
	}

}
