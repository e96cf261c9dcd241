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
import dev.workhorse.internal.sql.SchemaName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Brings a schema in use to its next version. Each change set is a transaction of its
 * own, and waits for a table only as briefly as requests can wait behind it. If it does
 * not get the table, it lets them pass and tries again. Indexes are built outside of
 * transactions, so that nobody waits for them.
 */
final class SchemaUpgrade {

	private static final Logger logger = LoggerFactory.getLogger(SchemaUpgrade.class);

	static final String LOCK_TIMEOUT = "500ms";

	private static final Duration PAUSE = Duration.ofSeconds(3);

	/** Enough for ten minutes. */
	private static final int MAX_TRIES = 170;

	/** A lock timeout, and a deadlock. */
	private static final Set<String> RETRYABLE_SQL_STATES = Set.of("55P03", "40P01");

	/**
	 * An index build unlocks its table before it commits, and dropping the index in
	 * between fails with this message. It has no SQL state of its own, and is never
	 * translated.
	 */
	private static final String CATALOG_RACE = "tuple concurrently updated";

	private final DataSource dataSource;

	private final String schema;

	private final int version;

	/**
	 * Whether the schema also has the application's tables, perhaps with those of its
	 * Liquibase.
	 */
	private final boolean shared;

	SchemaUpgrade(DataSource dataSource, String schema, int version, boolean shared) {
		this.shared = shared;
		this.dataSource = dataSource;
		this.schema = schema;
		this.version = version;
	}

	void run() throws SQLException, ChangelogException {
		logger.info("Upgrading schema '{}' to version {}", this.schema, this.version);
		for (String file : SchemaScripts.upgradeFiles(this.version)) {
			apply(file);
		}
	}

	private void apply(String file) throws SQLException, ChangelogException {
		Tables tables = (this.shared) ? new Tables(this.schema, "workhorse_changelog", "workhorse_changelog_lock")
				: Tables.in(this.schema);
		ChangelogRun run = SchemaMigrator.changelog(file, tables, this::boundLockWaits);
		for (int tries = 1; !isDone(run, tries); tries++) {
			pause(PAUSE);
		}
	}

	private boolean isDone(ChangelogRun run, int tries) throws SQLException, ChangelogException {
		awaitCommitOfKilledNode(run.tables());
		SchemaMigrator.releaseAbandonedLock(new JdbcTemplate(this.dataSource), run.tables());
		try {
			IsolatedLiquibase.apply(run, this.dataSource);
			return true;
		}
		catch (ChangelogException ex) {
			Throwable cause = NestedExceptionUtils.getMostSpecificCause(ex);
			if (!RETRYABLE_SQL_STATES.contains(FailureAdvice.sqlState(ex))
					&& !String.valueOf(cause.getMessage()).contains(CATALOG_RACE)) {
				throw ex;
			}
			if (tries == MAX_TRIES) {
				throw new SchemaException(("Cannot upgrade schema '%s' to version %d, as other transactions have "
						+ "used its tables for ten minutes: %s; find them in pg_stat_activity, end them, and start again")
					.formatted(this.schema, this.version, cause.getMessage()), ex);
			}
			logger.info("The upgrade of schema '{}' is waiting for transactions that use its tables: {}", this.schema,
					cause.getMessage());
			return false;
		}
	}

	/**
	 * The server finishes a commit although its node is dead. Until then, Liquibase would
	 * miss that node's last change set or its lock.
	 */
	private void awaitCommitOfKilledNode(Tables tables) throws SQLException, ChangelogException {
		SchemaTransaction.run(this.dataSource, (connection, jdbc) -> {
			SchemaMigrator.turnOff(jdbc, "lock_timeout", "statement_timeout", "transaction_timeout");
			for (String name : List.of(tables.log(), tables.lock())) {
				String table = SchemaName.inSql(tables.schema()) + "." + name;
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
	 * Bounds how long a change waits for a table. Before that, it waits for vacuum, and
	 * for an index that a killed node was building. That keeps nobody else waiting, and
	 * vacuum gives way only to somebody who waits for more than a second.
	 */
	private void boundLockWaits(Connection connection, boolean inTransaction) {
		JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
		List<String> tables = jdbc.queryForList(
				"select quote_ident(schemaname) || '.' || tablename from pg_tables where schemaname = ? "
						+ "and (not ? or tablename = any (?)) order by tablename",
				String.class, this.schema, this.shared, SharedSchema.reservedNames().toArray(String[]::new));
		String lock = "lock table " + String.join(", ", tables) + " in share update exclusive mode";
		if (inTransaction) {
			SchemaMigrator.turnOff(jdbc, "lock_timeout", "statement_timeout", "transaction_timeout");
			jdbc.execute(lock);
			jdbc.execute("set local lock_timeout = '" + LOCK_TIMEOUT + "'");
		}
		else {
			jdbc.execute("begin; " + lock + "; commit");
		}
	}

}
