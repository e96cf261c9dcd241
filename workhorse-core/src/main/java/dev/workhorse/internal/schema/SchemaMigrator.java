package dev.workhorse.internal.schema;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

import javax.sql.DataSource;

import dev.workhorse.internal.changelog.ChangelogException;
import dev.workhorse.internal.changelog.ChangelogRun;
import dev.workhorse.internal.changelog.ChangelogRun.BeforeChange;
import dev.workhorse.internal.changelog.ChangelogRun.Tables;
import dev.workhorse.internal.changelog.IsolatedLiquibase;
import dev.workhorse.internal.sql.SchemaName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Brings the schema up to date with Liquibase: creates it in one transaction, then
 * upgrades it version by version. Liquibase's tables lie in the job store's own schema,
 * apart from those of the application. Any number of nodes may start at once: one
 * migrates, the others wait and find nothing left to do.
 */
final class SchemaMigrator {

	private static final Logger logger = LoggerFactory.getLogger(SchemaMigrator.class);

	/** Names the advisory lock; the bytes of "workhors". */
	private static final long LOCK = 0x776f726b686f7273L;

	private static final Duration LOCK_POLL = Duration.ofMillis(200);

	/** What the upgrade from version 0 raises. PostgreSQL uses its SQL state, too. */
	private static final String OLD_NODES_ALIVE = "Nodes of the old release still use the schema";

	private final DataSource dataSource;

	private final String schema;

	private final int version;

	/** Whether the schema may also have the application's tables. */
	private final boolean shared;

	SchemaMigrator(DataSource dataSource, String schema, int version) {
		this(dataSource, schema, version, false);
	}

	SchemaMigrator(DataSource dataSource, String schema, int version, boolean shared) {
		this.shared = shared;
		this.dataSource = new ScriptConnections(dataSource);
		this.schema = schema;
		this.version = version;
	}

	void migrate() {
		migrate(() -> {
		});
	}

	/**
	 * Migrate the schema.
	 * @param beforeChanges runs first if the schema is absent or outdated
	 */
	void migrate(Runnable beforeChanges) {
		try {
			Integer found = JobSchema.version(new JdbcTemplate(this.dataSource), this.schema, this.shared);
			if (found == null || found < this.version) {
				beforeChanges.run();
				refuseUnsupportedNodes(found);
			}
			while (!isUpToDate()) {
				advance();
			}
		}
		catch (SQLException | ChangelogException | DataAccessException ex) {
			throw new SchemaException("Cannot bring schema '%s' up to date: %s".formatted(this.schema, explain(ex)),
					ex);
		}
		catch (NoSuchMethodError | NoClassDefFoundError ex) {
			throw new SchemaException(("Cannot bring schema '%s' up to date, because a library on the class path lacks "
					+ "%s; Workhorse needs org.liquibase:liquibase-core %s or later, with its dependencies")
				.formatted(this.schema, ex.getMessage(), IsolatedLiquibase.OLDEST_VERSION), ex);
		}
	}

	private static String explain(Exception failure) {
		if (NestedExceptionUtils.getMostSpecificCause(failure) instanceof SQLException cause
				&& String.valueOf(cause.getMessage()).contains(OLD_NODES_ALIVE)) {
			return "nodes of the old release still use it, and version 0 has no rolling upgrade; "
					+ "stop all of them, then start this node again";
		}
		return FailureAdvice.explain(failure, "give the database user the right to create and change it, "
				+ "or apply the documented SQL yourself and set workhorse.schema.mode=validate");
	}

	// The upgrade from version 0 looks for its nodes itself.
	private void refuseUnsupportedNodes(@Nullable Integer found) {
		if (found != null && found > 0) {
			new UnsupportedNodes(new JdbcTemplate(this.dataSource), this.schema)
				.refuseIfRunning(UnsupportedNodes.WATCH);
		}
	}

	// During a rolling deployment nodes of the version before still start.
	private boolean isUpToDate() {
		Integer found = JobSchema.version(new JdbcTemplate(this.dataSource), this.schema, this.shared);
		if (found != null && found > this.version) {
			logger.info("Schema '{}' is newer than this version of Workhorse and was left unchanged", this.schema);
		}
		return found != null && found >= this.version;
	}

	/**
	 * Create the schema or bring it to the next version, unless another node is at it.
	 */
	private void advance() throws SQLException, ChangelogException {
		SchemaTransaction.run(this.dataSource, (connection, jdbc) -> {
			// An index that is built concurrently would wait for a lasting snapshot.
			jdbc.execute("set transaction isolation level read committed");
			if (lock(jdbc)) {
				turnOff(jdbc, "transaction_timeout", "statement_timeout", "idle_in_transaction_session_timeout");
				advance(connection, jdbc);
				connection.commit();
			}
			else {
				SchemaUpgrade.pause(LOCK_POLL);
			}
		});
	}

	// A lock of the transaction, since one of the session does not hold behind a pooler.
	// Tried instead of waited for: an index that is being built would wait in turn for
	// the statement that waits.
	private static boolean lock(JdbcTemplate jdbc) {
		return JobSchema.isTrue(jdbc, "select pg_try_advisory_xact_lock(?)", LOCK);
	}

	private void advance(Connection connection, JdbcTemplate jdbc) throws SQLException, ChangelogException {
		Integer found = JobSchema.version(jdbc, this.schema, this.shared);
		if (found != null && found < this.version) {
			Distribution.refuseOutdated(jdbc, this.schema, found);
		}
		if (found == null) {
			logger.info("Creating schema '{}' with version {}", this.schema, this.version);
		}
		if (found == null && this.shared) {
			// without Liquibase, whose tables in this schema are the application's
			createSchema(jdbc);
			jdbc.execute(SchemaScripts.create(this.schema));
		}
		else if (found == null) {
			createSchema(jdbc);
			Tables tables = Tables.in(this.schema);
			releaseAbandonedLock(jdbc, tables);
			// on the one connection, so that a pool of one is enough
			DataSource inner = new SingleConnectionDataSource(withInnerTransactions(connection), true);
			IsolatedLiquibase.apply(changelog(SchemaScripts.CHANGELOG, tables, BeforeChange.NOTHING), inner);
			jdbc.execute(SchemaScripts.upgradeInOneTransaction(this.schema, 1, this.version));
		}
		else if (found == 0) {
			logger.info("Upgrading schema '{}' from version 0 to {}, which locks its tables", this.schema,
					this.version);
			jdbc.execute(SchemaScripts.upgradeInOneTransaction(this.schema, 0, this.version));
		}
		else if (found < this.version) {
			// This transaction now only keeps the lock. Its last statement must not be a
			// query, whose snapshot would stay and block the building of indexes.
			jdbc.execute("set local idle_in_transaction_session_timeout = 0");
			new SchemaUpgrade(this.dataSource, this.schema, found + 1, this.shared).run();
		}
	}

	static ChangelogRun changelog(String file, Tables tables, BeforeChange beforeChange) {
		return new ChangelogRun(SchemaScripts.DIRECTORY + file, SchemaScripts.read(file, tables.schema()), tables,
				beforeChange);
	}

	/**
	 * Let Liquibase, which commits and rolls back, work inside a transaction that goes
	 * on: a commit keeps what was done so far from a later rollback, and the surrounding
	 * transaction decides about all of it.
	 */
	private static Connection withInnerTransactions(Connection connection) throws SQLException {
		AtomicReference<Savepoint> kept = new AtomicReference<>(connection.setSavepoint());
		InvocationHandler handler = (proxy, method, arguments) -> {
			if (method.getName().equals("commit")) {
				connection.releaseSavepoint(kept.get());
				kept.set(connection.setSavepoint());
				return null;
			}
			if (method.getName().equals("rollback") && arguments == null) {
				connection.rollback(kept.get());
				return null;
			}
			try {
				return method.invoke(connection, arguments);
			}
			catch (InvocationTargetException ex) {
				throw ex.getTargetException();
			}
		};
		return (Connection) Proxy.newProxyInstance(SchemaMigrator.class.getClassLoader(),
				new Class<?>[] { Connection.class }, handler);
	}

	// "if not exists" asks for the right to create even where nothing has to be created
	private void createSchema(JdbcTemplate jdbc) {
		if (JobSchema.isTrue(jdbc, "select to_regnamespace(?) is null", this.schema)) {
			jdbc.execute("create schema if not exists " + SchemaName.inSql(this.schema));
		}
		Distribution.moduleFor(jdbc, this.schema).ifPresent((module) -> module.beforeCreation(jdbc));
	}

	/**
	 * Release the Liquibase lock of a dead node. This is safe, because the caller holds
	 * the advisory lock.
	 */
	static void releaseAbandonedLock(JdbcTemplate jdbc, Tables tables) {
		String table = SchemaName.inSql(tables.schema()) + "." + tables.lock();
		if (JobSchema.isTrue(jdbc, "select to_regclass(?) is not null", table)) {
			jdbc.update("delete from " + table + " where locked");
		}
	}

	/**
	 * Turn timeouts off until the transaction ends, if this server has them.
	 */
	static void turnOff(JdbcTemplate jdbc, String... timeouts) {
		jdbc.queryForList("select set_config(name, '0', true) from unnest(cast(? as text[])) as name "
				+ "where current_setting(name, true) is not null", (Object) timeouts);
	}

}
