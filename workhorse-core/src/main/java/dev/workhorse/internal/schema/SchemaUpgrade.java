package dev.workhorse.internal.schema;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

import javax.sql.DataSource;

import liquibase.Scope;
import liquibase.change.Change;
import liquibase.changelog.ChangeSet;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.changelog.FastCheckService;
import liquibase.changelog.visitor.AbstractChangeExecListener;
import liquibase.database.Database;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.LiquibaseException;
import liquibase.integration.spring.SpringLiquibase;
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
	private static final int MOST_TRIES = 170;

	/** A lock timeout, and a deadlock. */
	private static final Set<String> TRY_AGAIN = Set.of("55P03", "40P01");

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

	void run() throws LiquibaseException {
		logger.info("Upgrading schema '{}' to version {}", this.schema, this.version);
		for (String file : SchemaScripts.upgradeFiles(this.version)) {
			apply(file);
		}
	}

	private void apply(String file) throws LiquibaseException {
		// Liquibase remembers applied files by database, and would skip a second schema.
		Scope.getCurrentScope().getSingleton(FastCheckService.class).clearCache();
		SpringLiquibase liquibase = SchemaMigrator.liquibase(this.dataSource, this.schema, file);
		if (this.shared) {
			liquibase.setDatabaseChangeLogTable("workhorse_changelog");
			liquibase.setDatabaseChangeLogLockTable("workhorse_changelog_lock");
		}
		liquibase.setCustomizer((update) -> update.setChangeExecListener(new BriefLocks()));
		for (int tries = 1; !isDone(liquibase, tries); tries++) {
			pause(PAUSE);
		}
	}

	private boolean isDone(SpringLiquibase liquibase, int tries) throws LiquibaseException {
		SchemaMigrator.releaseAbandonedLock(new JdbcTemplate(this.dataSource), this.schema,
				Objects.requireNonNullElse(liquibase.getDatabaseChangeLogLockTable(), SchemaMigrator.LOCK_TABLE));
		try {
			liquibase.afterPropertiesSet();
			return true;
		}
		catch (LiquibaseException ex) {
			Throwable cause = NestedExceptionUtils.getMostSpecificCause(ex);
			if (!(cause instanceof SQLException sql && TRY_AGAIN.contains(sql.getSQLState()))) {
				throw ex;
			}
			if (tries == MOST_TRIES) {
				throw new SchemaException(("Cannot upgrade schema '%s' to version %d, as other transactions have "
						+ "used its tables for ten minutes: %s; find them in pg_stat_activity, end them, and start again")
					.formatted(this.schema, this.version, cause.getMessage()), ex);
			}
			logger.info("The upgrade of schema '{}' is waiting for transactions that use its tables: {}", this.schema,
					cause.getMessage());
			return false;
		}
	}

	static void pause(Duration time) {
		LockSupport.parkNanos(time.toNanos());
	}

	/**
	 * Bounds how long a change waits for a table. Before that, it waits for vacuum, and
	 * for an index that a killed node was building. That keeps nobody else waiting, and
	 * vacuum gives way only to somebody who waits for more than a second.
	 */
	private final class BriefLocks extends AbstractChangeExecListener {

		@Override
		public void willRun(Change change, ChangeSet changeSet, DatabaseChangeLog changeLog, Database database) {
			JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(
					((JdbcConnection) database.getConnection()).getUnderlyingConnection(), true));
			List<String> tables = jdbc.queryForList(
					"select quote_ident(schemaname) || '.' || tablename from pg_tables where schemaname = ? "
							+ "and (not ? or tablename = any (?)) order by tablename",
					String.class, SchemaUpgrade.this.schema, SchemaUpgrade.this.shared,
					SharedSchema.reservedNames().toArray(String[]::new));
			String lock = "lock table " + String.join(", ", tables) + " in share update exclusive mode";
			if (changeSet.isRunInTransaction()) {
				jdbc.execute("set local lock_timeout = 0; set local statement_timeout = 0");
				jdbc.execute(lock);
				jdbc.execute("set local lock_timeout = '" + LOCK_TIMEOUT + "'");
			}
			else {
				jdbc.execute("begin; " + lock + "; commit");
			}
		}

	}

}
