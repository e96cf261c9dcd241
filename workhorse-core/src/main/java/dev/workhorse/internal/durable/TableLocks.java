package dev.workhorse.internal.durable;

import java.sql.Types;
import java.time.Duration;

import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.transaction.CallerTransaction;
import dev.workhorse.internal.transaction.Session;
import dev.workhorse.internal.transaction.Settings;
import dev.workhorse.internal.transaction.ThreadTransaction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a deadlock that PostgreSQL cannot see: a statement such as {@code vacuum full}
 * waits for a handler's transaction, the write of an effect queues behind that statement,
 * and the handler waits for the write. It asks on the handler's own connections, because
 * the lock may have stalled all others.
 */
final class TableLocks {

	/**
	 * How long a handler waits before it looks. A migration with a {@code lock_timeout}
	 * of up to ten seconds has given up by then, so that the handler need not roll back.
	 */
	static final Duration PATIENCE = Duration.ofSeconds(11);

	private static final Logger logger = LoggerFactory.getLogger(TableLocks.class);

	private static final SqlStatement BLOCKS_EFFECT_TABLES = SqlStatement.load(TableLocks.class,
			"blocks-effect-tables.sql");

	/**
	 * Returns null on Citus, where the statement of a file runs on a data node, and this
	 * process id could be that of a stranger. For the same reason it has no file.
	 */
	private static final String PROCESS_ID_QUERY = """
			select case when not exists (select from pg_catalog.pg_extension where extname = 'citus')
			  then pg_backend_pid() end
			""";

	private TableLocks() {
	}

	/**
	 * Find out why the handler on this thread must stop waiting for a write that has not
	 * answered.
	 * @return the cause, {@code null} if the database may be merely slow
	 */
	static @Nullable DelayCause findCause(CallerTransaction caller, Lease lease) {
		for (ThreadTransaction transaction : caller.transactionsOfThread()) {
			try {
				if (transaction.execute((session) -> blocksEffectTables(session, lease))) {
					return DelayCause.LOCKED_TABLE;
				}
			}
			catch (RuntimeException ex) {
				// In a stall, this query can run into the pool's socket timeout. Waiting
				// on would then cost an attempt, because the transaction is lost.
				if (transaction.isConnectionClosed()) {
					return DelayCause.of(ex);
				}
				logger.debug("Could not look for sessions that wait for the handler's transaction", ex);
			}
		}
		return null;
	}

	private static boolean blocksEffectTables(Session session, Lease lease) {
		return session.allOrNothing(() -> {
			Integer pid = session.jdbc().template().queryForObject(PROCESS_ID_QUERY, Integer.class);
			boolean blocks = session.with(Settings.NO_JIT_OR_SEQSCAN,
					() -> session.jdbc()
						.queryOne(BLOCKS_EFFECT_TABLES, lease.values().addValue("pid", pid, Types.INTEGER),
								(row, index) -> row.getBoolean("blocks")));
			// Release the locks on the catalog, for which a vacuum full would wait next.
			session.rollBackToSavepoint();
			return blocks;
		});
	}

}
