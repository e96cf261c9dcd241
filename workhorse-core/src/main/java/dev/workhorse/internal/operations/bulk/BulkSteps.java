package dev.workhorse.internal.operations.bulk;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.operations.recovery.RecoveryLock;
import dev.workhorse.internal.operations.recovery.Retries;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Works through the jobs of a bulk action in order. A step either takes many jobs without
 * waiting for their locks, or waits for a single job while it holds no other, so that it
 * keeps the lock order.
 */
public final class BulkSteps {

	private static final SqlStatement LOCK_BULK_ACTION = SqlStatement.load(BulkSteps.class, "lock-bulk-action.sql");

	private static final SqlStatement NEXT_BULK_JOBS = SqlStatement.load(BulkSteps.class, "next-bulk-jobs.sql");

	private static final SqlStatement TRY_LOCK_JOBS = SqlStatement.load(BulkSteps.class, "try-lock-jobs.sql");

	private static final SqlStatement LOCK_JOB = SqlStatement.load(BulkSteps.class, "lock-job.sql");

	private static final SqlStatement CHECK_BULK_JOBS = SqlStatement.load(BulkSteps.class, "check-bulk-jobs.sql");

	private static final SqlStatement ADVANCE_BULK_ACTION = SqlStatement.load(BulkSteps.class,
			"advance-bulk-action.sql");

	private static final int MAX_JOBS = 200;

	private final CallerTransaction transaction;

	private final Retries retries;

	private final WakeUps wakeUps;

	public BulkSteps(CallerTransaction transaction, Retries retries, WakeUps wakeUps) {
		this.transaction = transaction;
		this.retries = retries;
		this.wakeUps = wakeUps;
	}

	public BulkProgress proceed(UUID actionId, Audit audit) {
		return step(actionId, audit, MAX_JOBS).or(() -> step(actionId, audit, 1)).orElseThrow();
	}

	// Returns nothing if another transaction has locked the first of several jobs.
	private Optional<PreparedAction> step(UUID actionId, Audit audit, int maxJobs) {
		BulkChanges changes = new BulkChanges(this.retries.request(actionId.toString(), audit));
		Optional<PreparedAction> progress = this.transaction.write("apply a bulk action", (session) -> {
			session.begin();
			PreparedAction action = session.jdbc()
				.query(LOCK_BULK_ACTION, new MapSqlParameterSource("id", actionId).addValue("own", session.isOwn()),
						PreparedAction::read)
				.stream()
				.findFirst()
				.orElseThrow(() -> new InvalidRequestException("id",
						"the id of a bulk action that was prepared in the last 24 hours and not discarded",
						actionId.toString()));
			if (action.isDone()) {
				return Optional.of(action);
			}
			List<Selected> jobs = lockNext(session, action, maxJobs);
			return (jobs.isEmpty()) ? Optional.empty() : Optional.of(apply(session, action, jobs, changes));
		});
		this.transaction.afterCommit(() -> changes.announce(this.wakeUps));
		return progress;
	}

	private static List<Selected> lockNext(Session session, PreparedAction action, int maxJobs) {
		SchemaJdbc jdbc = session.jdbc();
		List<Selected> next = jdbc.query(NEXT_BULK_JOBS, action.values().addValue("max_jobs", maxJobs), Selected::read);
		List<Selected> together = next.stream().takeWhile((job) -> !job.alone()).toList();
		if (together.size() <= 1) {
			lockAlone(session, action, next.get(0).id());
			return next.subList(0, 1);
		}
		if (action.isOnDeadLetters()) {
			// see RecoveryLock
			jdbc.holdOff("maintenance");
		}
		List<UUID> busy = jdbc.query(TRY_LOCK_JOBS,
				new MapSqlParameterSource("ids", SqlArrays.of("uuid", together, Selected::id))
					.addValue("with_ancestors", action.isOnDeadLetters()),
				BulkSteps::id);
		return together.stream().takeWhile((job) -> !busy.contains(job.id())).toList();
	}

	private static void lockAlone(Session session, PreparedAction action, UUID jobId) {
		if (action.isOnDeadLetters()) {
			RecoveryLock.acquire(session, jobId);
		}
		else {
			session.jdbc().query(LOCK_JOB, new MapSqlParameterSource("id", jobId), BulkSteps::id);
		}
	}

	private PreparedAction apply(Session session, PreparedAction action, List<Selected> jobs, BulkChanges changes) {
		SchemaJdbc jdbc = session.jdbc();
		MapSqlParameterSource values = action.values()
			.addValue("ids", SqlArrays.of("uuid", jobs, Selected::id))
			.addValue("replacements", SqlArrays.of("integer", jobs, Selected::replacements));
		Set<UUID> eligible = Set.copyOf(jdbc.query(CHECK_BULK_JOBS, values, BulkSteps::id));
		if (action.kind() == BulkAction.Kind.RETRY) {
			changes.retry(this.retries, session, jobs.stream().map(Selected::id).filter(eligible::contains).toList());
		}
		long handled = action.applied() + action.skipped();
		int applied = 0;
		for (Selected job : jobs) {
			// Postponed jobs come newest first, and belong before all others.
			long rank = (job.postponed()) ? action.total() - 1 - handled : action.total() + handled;
			if (eligible.contains(job.id()) && changes.apply(jdbc, action, job.id(), rank)) {
				applied++;
			}
			handled++;
		}
		changes.cancelChildren(jdbc);
		return jdbc.queryOne(ADVANCE_BULK_ACTION,
				action.values().addValue("handled", jobs.size()).addValue("applied", applied), PreparedAction::read);
	}

	private static UUID id(ResultSet row, int index) throws SQLException {
		return row.getObject(1, UUID.class);
	}

	private record Selected(UUID id, int replacements, boolean postponed, boolean alone) {
		static Selected read(ResultSet row, int index) throws SQLException {
			return new Selected(row.getObject("job_id", UUID.class), row.getInt("replacements"),
					row.getBoolean("postponed"), row.getBoolean("alone"));
		}
	}

}
