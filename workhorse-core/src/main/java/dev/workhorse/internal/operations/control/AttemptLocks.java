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
	 * Lock those of the given jobs that are running. An unrelated transaction is waited
	 * for at least until the leases end.
	 * @param startedBy the latest start of an attempt
	 */
	Result lockForAbort(List<UUID> jobIds, Instant startedBy) {
		Running running = findRunning(jobIds, startedBy.toString());
		return lock(running.attempts(), false, GRACE, MAX_WAIT_FOR_NODES.plus(running.restOfLease()));
	}

	/**
	 * Lock a job if it is running. Unlike an abort, an interrupt lets the handler finish
	 * and commit. So it is rolled back only if the lock outlasts the lease, which no
	 * heartbeat can renew meanwhile.
	 */
	void lockForInterrupt(UUID jobId) {
		Running running = findRunning(List.of(jobId), "infinity");
		lock(running.attempts(), false, GRACE.plus(running.restOfLease()), MAX_WAIT_FOR_NODES);
	}

	private Running findRunning(List<UUID> jobIds, String startedBy) {
		MapSqlParameterSource values = new MapSqlParameterSource("ids", SqlArrays.uuid(jobIds)).addValue("started_by",
				startedBy);
		return this.session.jdbc().withGenericPlans().extract(FIND_RUNNING_ATTEMPTS, values, (rows) -> {
			List<Lease> attempts = new ArrayList<>();
			long leaseMillis = 0;
			while (rows.next()) {
				attempts.add(Lease.of(rows, 0));
				leaseMillis = Math.max(leaseMillis, rows.getLong("lease_ms"));
			}
			return new Running(attempts, Duration.ofMillis(leaseMillis));
		});
	}

	/**
	 * Strengthen the locks of {@link #lockForAbort}, so that the attempts have no
	 * uncommitted step.
	 */
	Result excludeSteps(List<Lease> attempts) {
		return lock(attempts, true, Duration.ZERO, MAX_WAIT_FOR_NODES);
	}

	private Result lock(List<Lease> attempts, boolean excludesSteps, Duration grace, Duration maxWait) {
		if (attempts.isEmpty()) {
			return new Result(List.of(), List.of());
		}
		MapSqlParameterSource values = Lease.values(attempts).addValue("excludes_steps", excludesSteps);
		Deadline endOfGrace = Deadline.after(grace);
		Result result = tryLockAllOrNone(values);
		while (!result.isComplete() && endOfGrace.pauseBeforeNextTry()) {
			result = tryLockAllOrNone(values);
		}
		return (result.isComplete()) ? result : this.session.allOrNothing(() -> askNodesAndLock(values, maxWait));
	}

	// Asks all attempts, because the handler of one may have locked the job of another.
	private Result askNodesAndLock(MapSqlParameterSource values, Duration maxWait) {
		Deadline end = Deadline.after(maxWait);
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
			.withGenericPlans()
			.forEachRow(TRY_LOCK_ATTEMPTS, values,
					(row) -> ((row.getBoolean("locked")) ? locked : busy).add(Lease.of(row, 0)));
		return new Result(locked, busy);
	}

	private record Running(List<Lease> attempts, Duration restOfLease) {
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
