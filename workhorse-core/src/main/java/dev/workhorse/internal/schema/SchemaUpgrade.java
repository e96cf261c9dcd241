package dev.workhorse.internal.schema;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

import javax.sql.DataSource;

import dev.workhorse.internal.changelog.ChangelogException;
import dev.workhorse.internal.changelog.ChangelogRun;
import dev.workhorse.internal.changelog.ChangelogRun.Tables;
import dev.workhorse.internal.changelog.IsolatedLiquibase;
import dev.workhorse.internal.sql.IdleTransactionLimit;
import dev.workhorse.internal.sql.SchemaName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Upgrades a schema to its next version while nodes use it. Each change set runs in its
 * own transaction with a short lock timeout, because requests queue up behind a waiting
 * lock. After a timeout, the upgrade pauses and tries again. Indexes are built
 * concurrently, so that they block no requests.
 */
final class SchemaUpgrade {

	private static final Logger logger = LoggerFactory.getLogger(SchemaUpgrade.class);

	static final String LOCK_TIMEOUT = "500ms";

	private static final Duration RETRY_PAUSE = Duration.ofSeconds(3);

	/**
	 * How often to try to apply one upgrade script before giving up. With the pauses
	 * between them, these tries take about ten minutes.
	 */
	private static final int MAX_TRIES_PER_FILE = 170;

	/**
	 * The SQL states of a lock timeout and a deadlock.
	 */
	private static final Set<String> RETRYABLE_SQL_STATES = Set.of("55P03", "40P01");

	/**
	 * A concurrent index build unlocks its table before it commits, and dropping the
	 * index in between fails with this message. The error is recognized by its text,
	 * because it has no SQL state of its own and is never translated.
	 */
	private static final String CONCURRENT_CATALOG_UPDATE_MESSAGE = "tuple concurrently updated";

	private final DataSource dataSource;

	private final String schema;

	private final int targetVersion;

	/**
	 * Whether the schema also contains the application's tables, which may include the
	 * application's own Liquibase tables.
	 */
	private final boolean sharedWithApplication;

	SchemaUpgrade(DataSource dataSource, String schema, int version, boolean shared) {
		this.sharedWithApplication = shared;
		this.dataSource = dataSource;
		this.schema = schema;
		this.targetVersion = version;
	}

	void run() throws SQLException, ChangelogException {
		logger.info("Upgrading schema '{}' to version {}", this.schema, this.targetVersion);
		for (String file : SchemaScripts.upgradeFiles(this.targetVersion)) {
			applyFileWithRetries(file);
		}
	}

	private void applyFileWithRetries(String file) throws SQLException, ChangelogException {
		Tables tables = (this.sharedWithApplication)
				? new Tables(this.schema, "workhorse_changelog", "workhorse_changelog_lock") : Tables.in(this.schema);
		ChangelogRun run = SchemaMigrator.changelog(file, tables, this::limitLockWaits);
		for (int tries = 1; !tryToApply(run, tries); tries++) {
			pause(RETRY_PAUSE);
		}
	}

	private boolean tryToApply(ChangelogRun run, int tries) throws SQLException, ChangelogException {
		awaitCommitOfKilledNode(run.tables());
		SchemaMigrator.releaseAbandonedLock(new JdbcTemplate(this.dataSource), run.tables());
		try {
			IsolatedLiquibase.apply(run, this.dataSource);
			return true;
		}
		catch (ChangelogException ex) {
			Throwable cause = NestedExceptionUtils.getMostSpecificCause(ex);
			if (!RETRYABLE_SQL_STATES.contains(FailureAdvice.sqlState(ex))
					&& !String.valueOf(cause.getMessage()).contains(CONCURRENT_CATALOG_UPDATE_MESSAGE)) {
				throw ex;
			}
			if (tries == MAX_TRIES_PER_FILE) {
				throw new SchemaException(("Cannot upgrade schema '%s' to version %d, as other transactions have "
						+ "used its tables for ten minutes: %s; find them in pg_stat_activity, end them, and start again")
					.formatted(this.schema, this.targetVersion, cause.getMessage()), ex);
			}
			logger.info("The upgrade of schema '{}' is waiting for transactions that use its tables: {}", this.schema,
					cause.getMessage());
			return false;
		}
	}

	/**
	 * If a node was killed while it upgraded the schema, PostgreSQL may still be
	 * finishing its last commit. Wait for that commit, because until then Liquibase would
	 * not see that node's last change set or its lock.
	 */
	private void awaitCommitOfKilledNode(Tables tables) throws SQLException, ChangelogException {
		SchemaTransaction.run(this.dataSource, (connection, jdbc) -> {
			SchemaMigrator.disableTimeouts(jdbc, "lock_timeout", "statement_timeout", "transaction_timeout");
			for (String name : List.of(tables.log(), tables.lock())) {
				String table = SchemaName.quoteIfKeyword(tables.schema()) + "." + name;
				if (JobSchema.isTrue(jdbc, "select to_regclass(?) is not null", table)) {
					jdbc.execute("lock table " + table + " in share mode");
				}
			}
		});
	}

	static void pause(Duration time) {
		LockSupport.parkNanos(time.toNanos());
	}

	/**
	 * Set a short lock timeout for a schema change. Before that, wait without a timeout
	 * for autovacuum, and for any index build that a killed node left running. This wait
	 * blocks no application queries. It is needed because autovacuum gives up its lock
	 * only to a session that has waited for more than a second.
	 */
	private void limitLockWaits(Connection connection, boolean inTransaction) {
		JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
		List<String> tables = jdbc.queryForList(
				"select quote_ident(schemaname) || '.' || tablename from pg_tables where schemaname = ? "
						+ "and (not ? or tablename = any (?)) order by tablename",
				String.class, this.schema, this.sharedWithApplication,
				SharedSchema.reservedNames().toArray(String[]::new));
		String lock = "lock table " + String.join(", ", tables) + " in share update exclusive mode";
		if (inTransaction) {
			SchemaMigrator.disableTimeouts(jdbc, "lock_timeout", "statement_timeout", "transaction_timeout");
			jdbc.execute(lock);
			jdbc.execute("set local lock_timeout = '" + LOCK_TIMEOUT + "'");
			// The change locks its table against all nodes, even if this one vanishes.
			new IdleTransactionLimit().applyToTransaction(jdbc);
		}
		else {
			jdbc.execute("begin; " + lock + "; commit");
		}
	}

}
