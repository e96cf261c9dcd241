package dev.workhorse.internal.operations.bulk;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.workhorse.internal.loop.Deadline;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.SqlValues;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.operations.Page;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Lets an abort find the running handlers of prefetched jobs. Such a job counts as
 * waiting until a heartbeat stores that its handler has begun.
 */
final class PrefetchedJobs {

	private static final SqlStatement FIND_PREFETCHED_JOBS = SqlStatement.load(PrefetchedJobs.class,
			"find-prefetched-jobs.sql");

	private static final Duration MAX_WAIT_FOR_NODES = Duration.ofSeconds(2);

	private final CallerTransaction transaction;

	private final WakeUps wakeUps;

	PrefetchedJobs(CallerTransaction transaction, WakeUps wakeUps) {
		this.transaction = transaction;
		this.wakeUps = wakeUps;
	}

	/**
	 * Supply the same jobs, once their nodes have had time to put each prefetched one
	 * back, or to store that it has begun.
	 */
	JobSource afterNodesHaveReported(JobSource jobs, PreparedAction abort) {
		Instant startedBy = Objects.requireNonNull(abort.runAt());
		return (after) -> {
			Page<UUID> page = jobs.readPage(after);
			awaitReports(page.items(), startedBy);
			return page;
		};
	}

	private void awaitReports(List<UUID> jobIds, Instant startedBy) {
		List<UUID> unreported = findPrefetched(jobIds, startedBy);
		if (!unreported.isEmpty()) {
			this.wakeUps.revokeClaimsAhead();
		}
		Deadline end = Deadline.after(MAX_WAIT_FOR_NODES);
		while (!unreported.isEmpty() && end.pauseBeforeNextTry()) {
			unreported = findPrefetched(unreported, startedBy);
		}
	}

	private List<UUID> findPrefetched(List<UUID> jobIds, Instant startedBy) {
		MapSqlParameterSource values = new MapSqlParameterSource("ids", SqlArrays.uuid(jobIds)).addValue("started_by",
				SqlValues.utc(startedBy));
		return this.transaction.queryMany(FIND_PREFETCHED_JOBS, values, BulkSteps::id);
	}

}
