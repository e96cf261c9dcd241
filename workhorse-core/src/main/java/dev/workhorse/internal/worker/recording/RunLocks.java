package dev.workhorse.internal.worker.recording;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.loop.Deadline;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;

/**
 * Locks the {@code job_run} rows of attempts in their handler's transaction, all or none.
 * It pauses between tries instead of waiting in the database. The session that has locked
 * such a row may be waiting for a row that the handler has locked, and PostgreSQL would
 * end that deadlock by failing either side.
 */
final class RunLocks {

	/**
	 * Tries to lock the {@code job_run} rows of attempts, without waiting.
	 */
	private static final SqlStatement TRY_LOCK_RUNS = SqlStatement.load(RunLocks.class, "try-lock-runs.sql");

	/**
	 * Asks whether this session can see who waits for its locks. With Citus it cannot,
	 * because the handler's rows and the waiting sessions can be on any data node, even
	 * if the job tables are local. The privileges are checked first, because reading a
	 * revoked view would abort the transaction.
	 */
	private static final String CAN_SEE_WAITERS_QUERY = """
			select not exists (select from pg_catalog.pg_extension where extname = 'citus')
			  and has_table_privilege('pg_catalog.pg_locks', 'SELECT')
			  and has_function_privilege('pg_catalog.pg_lock_status()', 'EXECUTE')
			  and has_function_privilege('pg_catalog.pg_blocking_pids(integer)', 'EXECUTE')
			""";

	private static final String BLOCKS_OTHERS_QUERY = """
			select exists (select from pg_locks where not granted and pg_backend_pid() = any (pg_blocking_pids(pid)))
			""";

	/**
	 * How long to keep trying for the row locks. After that, the handler's transaction is
	 * rolled back if another session may be waiting for its locks.
	 */
	private static final Duration MIN_WAIT_BEFORE_ROLLBACK = Duration.ofSeconds(1);

	private static final long MAX_RETRY_PAUSE_MILLIS = 100;

	private final SchemaJdbc jdbc;

	RunLocks(SchemaJdbc jdbc) {
		this.jdbc = jdbc;
	}

	/**
	 * Lock the {@code job_run} rows of the given attempts until the transaction ends.
	 * @throws AttemptsRollback if an attempt has lost its lease, or the transaction must
	 * roll back because it may block another session
	 */
	void lock(List<Lease> leases) throws InterruptedException {
		Deadline patience = Deadline.after(MIN_WAIT_BEFORE_ROLLBACK);
		this.jdbc.template().execute("savepoint workhorse_runs");
		for (long pause = 1;; pause = Math.min(2 * pause, MAX_RETRY_PAUSE_MILLIS)) {
			List<FailedLock> missed = tryLock(leases);
			if (missed.isEmpty()) {
				return;
			}
			// Release the row locks that this try did get. Otherwise mayBlockOthers()
			// below would count a session that waits for one of them as blocked by the
			// handler.
			this.jdbc.template().execute("rollback to savepoint workhorse_runs");
			List<Lease> lost = missed.stream().filter(FailedLock::lost).map(FailedLock::lease).toList();
			if (!lost.isEmpty() || (patience.hasPassed() && (mayBlockOthers() || isAskedToUnlock(leases)))) {
				throw new AttemptsRollback(lost);
			}
			TimeUnit.MILLISECONDS.sleep(pause);
		}
	}

	private List<FailedLock> tryLock(List<Lease> leases) {
		return this.jdbc.query(TRY_LOCK_RUNS, Lease.values(leases),
				(row, index) -> new FailedLock(Lease.of(row, index), row.getBoolean("lost")));
	}

	/**
	 * Whether another session may be waiting for this transaction's locks. Rolling back
	 * would run the handler again, so {@link #lock} keeps trying while it knows that no
	 * session waits.
	 */
	private boolean mayBlockOthers() {
		return !queryBoolean(CAN_SEE_WAITERS_QUERY) || queryBoolean(BLOCKS_OTHERS_QUERY);
	}

	// An abort does not wait in the database, so mayBlockOthers() cannot see it.
	private boolean isAskedToUnlock(List<Lease> leases) {
		return !new AttemptTransactions(this.jdbc).findAskedToUnlock(leases).isEmpty();
	}

	// Run a yes-or-no query about this session's locks. These queries are strings instead
	// of SQL files, because with the Citus extension a statement from a file runs in
	// another database session.
	private boolean queryBoolean(String question) {
		return Boolean.TRUE.equals(this.jdbc.template().queryForObject(question, Boolean.class));
	}

	/**
	 * An attempt whose {@code job_run} row could not be locked: because its lease is
	 * {@code lost}, or else because another transaction has locked the row.
	 */
	private record FailedLock(Lease lease, boolean lost) {
	}

}
