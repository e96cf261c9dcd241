package dev.workhorse.internal.recurring;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Keeps the runs (occurrences) of a recurring job that an operator has retried or
 * redriven from overlapping with its other runs. They are blocked, and released one at a
 * time while no other run is unfinished.
 * <p>
 * A job is blocked by storing its own id in {@code after_id}, the column for the job that
 * it waits for. No version of Workhorse makes such a job ready when it is due, and
 * neither does an operator's "run now". In an ordered queue, later jobs with the same
 * concurrency key wait behind it, unless that could cause a deadlock (see the SQL
 * function {@code gives_way}).
 */
public final class RecoveredOccurrences {

	/**
	 * Blocks rerun jobs of a recurring job, so that they do not overlap with its other
	 * runs.
	 */
	private static final SqlStatement HOLD_OCCURRENCES = SqlStatement
		.load(RecoveredOccurrences.class, "hold-occurrences.sql")
		.withGenericPlan();

	/**
	 * Unblocks the next rerun job of each recurring job that has no other unfinished run.
	 */
	private static final SqlStatement RELEASE_OCCURRENCES = SqlStatement.load(RecoveredOccurrences.class,
			"release-occurrences.sql");

	/**
	 * Names the database lock that keeps blocked runs of recurring jobs from being
	 * unblocked while new runs are being started.
	 */
	private static final String UNBLOCK_LOCK_NAME = "release of occurrences";

	private RecoveredOccurrences() {
	}

	/**
	 * Block those of the given retried or redriven jobs that are runs of a recurring job
	 * that forbids overlapping runs.
	 * @return whether any job was blocked
	 */
	public static boolean blockToPreventOverlap(SchemaJdbc jdbc, List<UUID> jobIds) {
		return jdbc.update(HOLD_OCCURRENCES, new MapSqlParameterSource("ids", SqlArrays.uuid(jobIds))) > 0;
	}

	/**
	 * For each recurring job that has no other unfinished run, unblock its next retried
	 * or redriven run. Uses a new transaction.
	 * @return the queues of the released jobs
	 */
	public static List<String> unblockNextRuns(SchemaJdbc jdbc) {
		return jdbc.inTransaction(() -> unblockNextRunsInTransaction(jdbc));
	}

	/**
	 * Like {@link #unblockNextRuns}, but in the current transaction. In an ordered queue,
	 * no later job of the same concurrency key can then overtake a run that this
	 * transaction has just retried or redriven.
	 */
	public static List<String> unblockNextRunsInTransaction(SchemaJdbc jdbc) {
		return jdbc.tryLock(UNBLOCK_LOCK_NAME)
				? jdbc.query(RELEASE_OCCURRENCES, new MapSqlParameterSource(), (row, index) -> row.getString("queue"))
				: List.of();
	}

	/**
	 * Keep retried or redriven runs of recurring jobs from being unblocked until the
	 * current transaction ends, so that the transaction can start new runs without an
	 * overlap.
	 */
	public static void preventUnblocking(SchemaJdbc jdbc) {
		jdbc.takeSharedLock(UNBLOCK_LOCK_NAME);
	}

}
