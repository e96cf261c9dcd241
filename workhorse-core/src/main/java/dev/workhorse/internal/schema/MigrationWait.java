package dev.workhorse.internal.schema;

import java.time.Duration;

import dev.workhorse.internal.liveness.LockHolder;
import dev.workhorse.internal.liveness.SilentTransactions;
import dev.workhorse.internal.loop.Deadline;
import dev.workhorse.internal.sql.DatabaseFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Says whom a start waits for while another node migrates. The wait has no limit, because
 * a node that builds an index for an hour looks the same as one that has vanished.
 */
final class MigrationWait {

	private static final Logger logger = LoggerFactory.getLogger(SchemaMigrator.class);

	private static final Duration LOG_INTERVAL = Duration.ofSeconds(30);

	private final SilentTransactions silentTransactions = new SilentTransactions();

	private final String schema;

	private final long lockId;

	private Deadline nextLog = Deadline.after(LOG_INTERVAL);

	MigrationWait(String schema, long lockId) {
		this.schema = schema;
		this.lockId = lockId;
	}

	void logIfLong(JdbcTemplate jdbc) {
		if (!this.nextLog.hasPassed()) {
			return;
		}
		this.nextLog = Deadline.after(LOG_INTERVAL);
		try {
			LockHolder.ofAdvisoryLock(jdbc, this.lockId)
				.ifPresent((holder) -> logger.info("Schema '{}' is waiting for the migration in {}. {}", this.schema,
						holder, holder.advice()));
			// An upgrade changes the tables in a second session.
			this.silentTransactions.log(jdbc);
		}
		catch (DataAccessException ex) {
			logger.info("Schema '{}' is waiting for the migration of another node, whose session is unknown: {}",
					this.schema, DatabaseFailure.cause(ex));
		}
	}

}
