package dev.workhorse.internal.worker.recording;

import java.sql.ResultSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.handler.LeaseLostException;
import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.internal.sql.DatabaseFailure;
import dev.workhorse.internal.sql.OnStandbyException;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.BoundTransactions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;

/**
 * Tags the transactions of attempts with an advisory lock, and uses the tag to end those
 * that a frozen node or a blocked handler keeps open. Their locks would block the next
 * attempt.
 */
public final class AttemptTransactions {

	private static final Logger logger = LoggerFactory.getLogger(AttemptTransactions.class);

	private static final SqlStatement BEGIN_HANDLER_TRANSACTION = SqlStatement.load(AttemptTransactions.class,
			"begin-handler-transaction.sql");

	private static final SqlStatement BEGIN_BATCH_TRANSACTION = SqlStatement.load(AttemptTransactions.class,
			"begin-batch-transaction.sql");

	private static final SqlStatement END_TRANSACTIONS = SqlStatement.load(AttemptTransactions.class,
			"end-transactions.sql");

	private static final SqlStatement FIND_ASKED_TO_UNLOCK = SqlStatement.load(AttemptTransactions.class,
			"find-asked-to-unlock.sql");

	private final SchemaJdbc jdbc;

	private final SetupWarnings warnings = SetupWarnings.shared();

	public AttemptTransactions(SchemaJdbc jdbc) {
		this.jdbc = jdbc;
	}

	/**
	 * Take an advisory lock that identifies the attempt in the current transaction, which
	 * will record the attempt's result. Other nodes use the lock to find and terminate
	 * this transaction.
	 * @throws LeaseLostException if the attempt has lost its lease
	 */
	public void tagHandlerTransaction(Lease lease) {
		BoundTransactions.recordUseOf(this.jdbc);
		this.jdbc.forEachRow(BEGIN_HANDLER_TRANSACTION, lease.values(), (row) -> {
			if (!row.getBoolean("has_lease")) {
				throw (row.getBoolean("on_standby")) ? new OnStandbyException("start a transactional handler")
						: new LeaseLostException("Starting the handler");
			}
		});
	}

	/**
	 * Tag the transaction of a batch handler with advisory locks, so that other nodes can
	 * find and end it. The leases of the jobs are not checked here, but before the
	 * transaction commits.
	 */
	public void tagBatchTransaction(List<Lease> leases) {
		BoundTransactions.recordUseOf(this.jdbc);
		this.jdbc.extract(BEGIN_BATCH_TRANSACTION, Lease.values(leases), ResultSet::next);
	}

	/**
	 * Find the attempts that must roll back, because an abort is waiting to lock their
	 * jobs.
	 */
	public Set<Lease> findAskedToUnlock(List<Lease> leases) {
		return (leases.isEmpty()) ? Set.of()
				: Set.copyOf(this.jdbc.query(FIND_ASKED_TO_UNLOCK, Lease.values(leases), Lease::of));
	}

	/**
	 * Find the jobs that an interrupt has been waiting to lock for a whole lease.
	 */
	public List<UUID> findAwaitedByInterrupt(List<UUID> jobIds) {
		List<Lease> marks = jobIds.stream().map((jobId) -> new Lease(jobId, 0)).toList();
		return findAskedToUnlock(marks).stream().map(Lease::jobId).toList();
	}

	/**
	 * End the database sessions in which these attempts have an open transaction.
	 */
	public void terminateSessions(Collection<Lease> leases) {
		String advice = (leases.isEmpty()) ? null : terminateOrGetPrivilegeAdvice(leases);
		if (advice != null) {
			this.warnings.report(SetupWarning.UNENDED_TRANSACTIONS,
					"Could not end the open transactions of attempts "
							+ "that timed out or lost their lease, so their locks may block the next attempts; {}",
					advice);
		}
	}

	/**
	 * Terminate the database sessions in which these attempts have an open transaction,
	 * as far as the database user is allowed to.
	 * @return advice on how to grant a missing privilege, {@code null} if none is missing
	 */
	private @Nullable String terminateOrGetPrivilegeAdvice(Collection<Lease> leases) {
		try {
			List<Boolean> ended = this.jdbc.query(END_TRANSACTIONS, Lease.values(leases),
					(row, index) -> row.getBoolean("ended"));
			if (ended.contains(true)) {
				logger.info("Rolled back {} open transactions of attempts that timed out or lost their lease",
						Collections.frequency(ended, true));
			}
			return (ended.contains(false)) ? "use one database user on all nodes, or grant pg_signal_backend" : null;
		}
		catch (DataAccessException ex) {
			// Return advice instead of throwing if a database privilege is missing. Most
			// attempts have no open transaction to end, so the caller must be able to
			// continue.
			if (DatabaseFailure.isPrivilegeMissing(ex)) {
				return "grant the database user what it lacks: " + DatabaseFailure.cause(ex);
			}
			throw ex;
		}
	}

}
