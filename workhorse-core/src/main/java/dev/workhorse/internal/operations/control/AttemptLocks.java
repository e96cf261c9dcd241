package dev.workhorse.internal.operations.control;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.loop.Deadline;
import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.internal.wakeup.WakeUps;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Locks running jobs in order to stop their handlers. A hanging handler may hold these
 * locks itself, or block the transaction that does. So this class never waits in the
 * database. It keeps trying for a limited time, and asks the nodes to roll the handlers
 * back.
 */
final class AttemptLocks {

	private static final SqlStatement FIND_RUNNING_ATTEMPTS = SqlStatement.load(AttemptLocks.class,
			"find-running-attempts.sql");

	private static final SqlStatement TRY_LOCK_ATTEMPTS = SqlStatement.load(AttemptLocks.class,
			"try-lock-attempts.sql");

	private static final SqlStatement ASK_TO_UNLOCK = SqlStatement.load(AttemptLocks.class, "ask-to-unlock.sql");

	/** How long a transaction gets to end by itself. */
	private static final Duration GRACE = Duration.ofSeconds(2);

	/**
	 * How long the nodes get. Without notifications, they react at their next heartbeat,
	 * by default within ten seconds.
	 */
	private static final Duration MAX_WAIT_FOR_NODES = Duration.ofSeconds(15);

	private final Session session;

	private final WakeUps wakeUps;

	AttemptLocks(Session session, WakeUps wakeUps) {
		this.session = session;
		this.wakeUps = wakeUps;
	}

	/**
	 * Lock those of the given jobs that are running.
	 * @param startedBy the latest start of an attempt, {@code null} for any
	 */
	Result lockJobs(List<UUID> jobIds, @Nullable Instant startedBy) {
		MapSqlParameterSource values = new MapSqlParameterSource("ids", SqlArrays.uuid(jobIds)).addValue("started_by",
				(startedBy != null) ? startedBy.toString() : "infinity");
		return lock(this.session.jdbc().query(FIND_RUNNING_ATTEMPTS, values, Lease::of), false, GRACE);
	}

	/**
	 * Strengthen the locks of {@link #lockJobs}, so that the attempts have no uncommitted
	 * step.
	 */
	Result excludeSteps(List<Lease> attempts) {
		return lock(attempts, true, Duration.ZERO);
	}

	private Result lock(List<Lease> attempts, boolean excludesSteps, Duration grace) {
		if (attempts.isEmpty()) {
			return new Result(List.of(), List.of());
		}
		MapSqlParameterSource values = Lease.values(attempts).addValue("excludes_steps", excludesSteps);
		Deadline endOfGrace = Deadline.after(grace);
		Result result = tryLockAllOrNone(values);
		while (!result.isComplete() && endOfGrace.pauseBeforeNextTry()) {
			result = tryLockAllOrNone(values);
		}
		return (result.isComplete()) ? result : this.session.allOrNothing(() -> askNodesAndLock(values));
	}

	// Asks all attempts, because the handler of one may have locked the job of another.
	private Result askNodesAndLock(MapSqlParameterSource values) {
		Deadline end = Deadline.after(MAX_WAIT_FOR_NODES);
		int announced = 0;
		do {
			int asked = this.session.jdbc().query(ASK_TO_UNLOCK, values, Lease::of).size();
			if (asked > announced) {
				this.wakeUps.revokeClaimsAhead();
				announced = asked;
			}
			Result result = tryLockAllOrNone(values);
			if (result.isComplete()) {
				return result;
			}
		}
		while (end.pauseBeforeNextTry());
		this.session.rollBackToSavepoint();
		return tryLock(values);
	}

	private Result tryLockAllOrNone(MapSqlParameterSource values) {
		return this.session.allOrNothing(() -> {
			Result result = tryLock(values);
			if (!result.isComplete()) {
				this.session.rollBackToSavepoint();
			}
			return result;
		});
	}

	private Result tryLock(MapSqlParameterSource values) {
		List<Lease> locked = new ArrayList<>();
		List<Lease> busy = new ArrayList<>();
		this.session.jdbc()
			.forEachRow(TRY_LOCK_ATTEMPTS, values,
					(row) -> ((row.getBoolean("locked")) ? locked : busy).add(Lease.of(row, 0)));
		return new Result(locked, busy);
	}

	/**
	 * The attempts that are still running.
	 *
	 * @param locked those that this transaction has locked
	 * @param busy those that another transaction keeps locked
	 */
	record Result(List<Lease> locked, List<Lease> busy) {

		boolean isComplete() {
			return this.busy.isEmpty();
		}

	}

}
