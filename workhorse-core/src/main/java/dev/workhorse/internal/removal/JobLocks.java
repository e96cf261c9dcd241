package dev.workhorse.internal.removal;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import dev.workhorse.internal.sql.SqlArrays;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.Session;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Locks unfinished jobs for an operator's action. If a job is queued behind a started job
 * with the same deduplication key, that job is locked too. This class waits for a locked
 * job only after releasing the others, so it cannot deadlock with a caller that locks
 * them in another order.
 */
public final class JobLocks {

	private static final SqlStatement TRY_LOCK_JOBS = SqlStatement.load(JobLocks.class, "try-lock-jobs.sql");

	private static final SqlStatement LOCK_JOB = SqlStatement.load(JobLocks.class, "lock-job.sql");

	/**
	 * Locks one job, unless it is waiting for an earlier job with the same key to end.
	 */
	private static final SqlStatement LOCK_UNLESS_BEHIND = SqlStatement.load(JobLocks.class, "lock-unless-behind.sql");

	private final Session session;

	private final boolean locksForDelete;

	/**
	 * Create locks that last until the session's transaction ends.
	 * @param deletes whether the action deletes the jobs, which takes a stronger lock
	 */
	public JobLocks(Session session, boolean deletes) {
		this.session = session;
		this.locksForDelete = deletes;
	}

	/**
	 * Lock the given jobs in order, stopping before the first one that another
	 * transaction has locked. Waits if necessary to lock at least one.
	 * @return how many are locked
	 */
	public int lockLeadingJobs(List<UUID> jobIds) {
		return lock(jobIds, 1);
	}

	public void lockAll(List<UUID> jobIds) {
		lock(jobIds, jobIds.size());
	}

	/**
	 * Lock a job and, if it waits for an earlier job of its key to end, that job too. The
	 * usual case of a single job takes one statement, and needs no savepoint in the
	 * caller's transaction.
	 */
	public void lockOne(UUID jobId) {
		if (this.session.jdbc()
			.queryOne(LOCK_UNLESS_BEHIND, new MapSqlParameterSource("id", jobId),
					(row, index) -> row.getBoolean("behind"))) {
			lockAll(List.of(jobId));
		}
	}

	/**
	 * Try once to lock all jobs, within the caller's savepoint. If another transaction
	 * has locked one, roll back to the savepoint and wait for that job.
	 * @return whether all jobs are locked; if not, this transaction has locked only the
	 * job that it waited for
	 */
	boolean lockAllOrAwaitHolder(List<UUID> jobIds) {
		Optional<JobLockedElsewhere> busy = tryLock(jobIds);
		if (busy.isPresent()) {
			this.session.rollBackToSavepoint();
			awaitLock(busy.get());
		}
		return busy.isEmpty();
	}

	private int lock(List<UUID> jobIds, int minLocked) {
		return this.session.allOrNothing(() -> {
			Optional<JobLockedElsewhere> busy = tryLock(jobIds);
			while (busy.isPresent() && busy.get().lockedBefore() < minLocked) {
				this.session.rollBackToSavepoint();
				awaitLock(busy.get());
				busy = tryLock(jobIds);
			}
			return busy.map(JobLockedElsewhere::lockedBefore).orElse(jobIds.size());
		});
	}

	private Optional<JobLockedElsewhere> tryLock(List<UUID> jobIds) {
		MapSqlParameterSource values = new MapSqlParameterSource("ids", SqlArrays.uuid(jobIds)).addValue("deletes",
				this.locksForDelete);
		return this.session.jdbc().query(TRY_LOCK_JOBS, values, JobLockedElsewhere::read).stream().findFirst();
	}

	private void awaitLock(JobLockedElsewhere job) {
		this.session.jdbc()
			.query(LOCK_JOB, new MapSqlParameterSource("job_id", job.id()).addValue("deletes", job.deletes()),
					(row, index) -> true);
	}

	/**
	 * A job that another transaction has locked. {@code deletes} says whether it needs
	 * the stronger lock for a deletion, and {@code lockedBefore} how many of the given
	 * jobs were locked before reaching it.
	 */
	private record JobLockedElsewhere(UUID id, boolean deletes, int lockedBefore) {

		static JobLockedElsewhere read(ResultSet row, int index) throws SQLException {
			return new JobLockedElsewhere(row.getObject("id", UUID.class), row.getBoolean("deletes"),
					row.getInt("locked"));
		}

	}

}
