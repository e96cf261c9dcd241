package dev.workhorse.internal.operations.bulk;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Works through the jobs of a bulk action in order. A step either takes many jobs without
 * waiting for their locks, or waits for a single job while it holds no other, so that it
 * keeps the lock order.
 */
final class BulkSteps {

	private static final SqlStatement LOCK_BULK_ACTION = SqlStatement.load(BulkSteps.class, "lock-bulk-action.sql");

	private static final SqlStatement NEXT_BULK_JOBS = SqlStatement.load(BulkSteps.class, "next-bulk-jobs.sql");

	private static final SqlStatement TRY_LOCK_JOBS = SqlStatement.load(BulkSteps.class, "try-lock-jobs.sql");

	private static final SqlStatement LOCK_JOB = SqlStatement.load(BulkSteps.class, "lock-job.sql");

	private static final SqlStatement CHECK_BULK_JOBS = SqlStatement.load(BulkSteps.class, "check-bulk-jobs.sql");

	private static final SqlStatement ADVANCE_BULK_ACTION = SqlStatement.load(BulkSteps.class,
			"advance-bulk-action.sql");

	private final CallerTransaction transaction;

	private final Function<BulkAction.Kind, BulkOperation> operations;

	BulkSteps(CallerTransaction transaction, Function<BulkAction.Kind, BulkOperation> operations) {
		this.transaction = transaction;
		this.operations = operations;
	}

	Step proceed(UUID actionId, int sliceSize, String requestId, Audit audit, String name) {
		IntFunction<Optional<Step>> attempt = (maxJobs) -> this.transaction.writeMany(name,
				(session) -> step(session, lockAction(session, actionId), maxJobs, requestId, audit));
		Step step = attempt.apply(sliceSize).or(() -> attempt.apply(1)).orElseThrow();
		this.transaction.afterCommit(step.changes().announcement());
		return step;
	}

	private static PreparedAction lockAction(Session session, UUID actionId) {
		return session.jdbc()
			.query(LOCK_BULK_ACTION, new MapSqlParameterSource("id", actionId).addValue("own", session.isOwn()),
					PreparedAction::read)
			.stream()
			.findFirst()
			.orElseThrow(() -> new InvalidRequestException("id",
					"the id of a bulk action that was prepared in the last 24 hours and not discarded",
					actionId.toString()));
	}

	// Returns nothing if another transaction has locked the first of several jobs.
	private Optional<Step> step(Session session, PreparedAction action, int maxJobs, String requestId, Audit audit) {
		if (action.isDone()) {
			return Optional.of(new Step(action, BulkOperation.Changes.of(0)));
		}
		SchemaJdbc jdbc = session.jdbc();
		BulkOperation operation = this.operations.apply(action.kind());
		List<Selected> next = jdbc.query(NEXT_BULK_JOBS, action.values().addValue("max_jobs", maxJobs), Selected::read);
		List<Selected> jobs = (operation.effect() == BulkOperation.Effect.RECOVERS) ? next
				: lockFirst(jdbc, next, locks(action));
		if (jobs.isEmpty()) {
			return Optional.empty();
		}
		BulkOperation.Changes changes = operation.apply(session,
				new BulkOperation.Slice(action, eligible(jdbc, action, jobs), requestId, audit));
		MapSqlParameterSource counts = action.values()
			.addValue("handled", jobs.size())
			.addValue("applied", changes.applied());
		return Optional.of(new Step(jdbc.queryOne(ADVANCE_BULK_ACTION, counts, PreparedAction::read), changes));
	}

	// Stops at the first busy job, because the later ones must not overtake it.
	private static List<Selected> lockFirst(SchemaJdbc jdbc, List<Selected> next, MapSqlParameterSource values) {
		List<Selected> together = next.stream().takeWhile((job) -> !job.alone()).toList();
		if (together.size() <= 1) {
			jdbc.query(LOCK_JOB, values.addValue("job_id", next.get(0).id()), BulkSteps::id);
			return next.subList(0, 1);
		}
		List<UUID> busy = jdbc.query(TRY_LOCK_JOBS, values.addValue("max_jobs", together.size()), BulkSteps::id);
		return together.stream().takeWhile((job) -> !busy.contains(job.id())).toList();
	}

	/**
	 * Lock all jobs of an action that runs in the caller's transaction. That keeps the
	 * locks of each slice, so a later slice must not have to wait.
	 */
	void lockAll(PreparedAction action, String name) {
		MapSqlParameterSource values = locks(action).addValue("max_jobs", Math.toIntExact(action.total()));
		this.transaction.writeMany(name, (session) -> session.allOrNothing(() -> {
			List<UUID> busy = session.jdbc().query(TRY_LOCK_JOBS, values, BulkSteps::id);
			while (!busy.isEmpty()) {
				session.undo();
				session.jdbc().query(LOCK_JOB, values.addValue("job_id", busy.get(0)), BulkSteps::id);
				busy = session.jdbc().query(TRY_LOCK_JOBS, values, BulkSteps::id);
			}
			return action;
		}));
	}

	private MapSqlParameterSource locks(PreparedAction action) {
		return action.values()
			.addValue("deletes", this.operations.apply(action.kind()).effect() == BulkOperation.Effect.DELETES);
	}

	private static List<BulkOperation.RankedJob> eligible(SchemaJdbc jdbc, PreparedAction action, List<Selected> jobs) {
		MapSqlParameterSource values = action.values()
			.addValue("ids", SqlArrays.of("uuid", jobs, Selected::id))
			.addValue("replacements", SqlArrays.of("integer", jobs, Selected::replacements));
		Set<UUID> eligible = Set.copyOf(jdbc.query(CHECK_BULK_JOBS, values, BulkSteps::id));
		List<BulkOperation.RankedJob> ranked = new ArrayList<>();
		long handled = action.applied() + action.skipped();
		for (Selected job : jobs) {
			if (eligible.contains(job.id())) {
				// Postponed jobs come newest first, and belong before all others.
				ranked.add(new BulkOperation.RankedJob(job.id(),
						(job.postponed()) ? action.total() - 1 - handled : action.total() + handled));
			}
			handled++;
		}
		return ranked;
	}

	static UUID id(ResultSet row, int index) throws SQLException {
		return row.getObject(1, UUID.class);
	}

	/**
	 * The outcome of a step.
	 *
	 * @param action the action with its progress
	 * @param changes what the step did
	 */
	record Step(PreparedAction action, BulkOperation.Changes changes) {
	}

	private record Selected(UUID id, int replacements, boolean postponed, boolean alone) {
		static Selected read(ResultSet row, int index) throws SQLException {
			return new Selected(row.getObject("job_id", UUID.class), row.getInt("replacements"),
					row.getBoolean("postponed"), row.getBoolean("alone"));
		}
	}

}
