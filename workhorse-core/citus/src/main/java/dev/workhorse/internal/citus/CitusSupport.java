package dev.workhorse.internal.citus;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.liveness.PausedNode;
import dev.workhorse.internal.schema.Distribution;
import dev.workhorse.internal.schema.JobSchema;
import dev.workhorse.internal.schema.SchemaException;
import dev.workhorse.internal.schema.ScriptConnections;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.internal.sql.DatabaseFailure;
import dev.workhorse.internal.sql.DistributedSchemas;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SchemaName;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.sql.StatementForm;
import dev.workhorse.internal.transaction.OwnConnections;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

/**
 * Distributes the schema of a job store with the PostgreSQL extension Citus, upgrades
 * such a schema, and checks that Workhorse's statements can run on its shards.
 */
public final class CitusSupport implements DistributedSchemas {

	private static final Logger logger = LoggerFactory.getLogger(CitusSupport.class);

	/**
	 * Checks that this node can read and update a Citus shard.
	 */
	static final SqlStatement PROBE = SqlStatement.load(CitusSupport.class, "probe.sql");

	private static final String TESTED_CITUS_VERSION = "13.2";

	/** The SQL states of lost connections, exhausted resources and shutdowns. */
	private static final Pattern OUTAGE_SQL_STATES = Pattern.compile("(08|53|57)...");

	private final Set<String> warnedCitusVersions = ConcurrentHashMap.newKeySet();

	@Override
	public StatementForm formFor(String schema) {
		return new FunctionForm(schema);
	}

	@Override
	public void beforeCreation(JdbcTemplate transaction) {
		Installation.allowChanges(transaction);
	}

	private static void requireValidSchemaName(String schema) {
		if (!SchemaName.isValid(schema)) {
			throw new InvalidRequestException("schema", SchemaName.VALID_NAME_DESCRIPTION, "'" + schema + "'");
		}
	}

	public void upgrade(DataSource coordinator, String schema) {
		requireValidSchemaName(schema);
		SchemaJdbc jdbc = new SchemaJdbc(new ScriptConnections(new OwnConnections(coordinator)), schema);
		changeSchemaInTransaction(jdbc, () -> {
			Installation.lock(jdbc.template(), schema);
			Installation.allowChanges(jdbc.template());
			Distribution.upgrade(jdbc.template(), schema, JobSchema.VERSION);
			return Installation.applyPendingChanges(jdbc.template(), schema);
		});
		verifyShardAccess(jdbc);
	}

	public void distribute(DataSource coordinator, String schema) {
		requireValidSchemaName(schema);
		DataSource dataSource = new OwnConnections(coordinator);
		SchemaJdbc jdbc = new SchemaJdbc(dataSource, schema);
		new JobSchema(dataSource, schema, true).validateVersion();
		if (!Distribution.isDistributed(jdbc.template(), schema)) {
			changeSchemaInTransaction(jdbc, () -> {
				Installation.allowChanges(jdbc.template());
				return jdbc.template().queryForList("select citus_schema_distribute(to_regnamespace(?))", schema);
			});
		}
		migrate(dataSource, schema);
	}

	@Override
	public void migrate(DataSource dataSource, String schema) {
		SchemaJdbc jdbc = new SchemaJdbc(dataSource, schema);
		int changes = changeSchemaInTransaction(jdbc, () -> Installation.applyPendingChanges(jdbc.template(), schema));
		if (changes > 0) {
			logger.info("Prepared distributed schema '{}' with {} changes", schema, changes);
		}
		verifyShardAccess(jdbc);
	}

	private static <T> T changeSchemaInTransaction(SchemaJdbc jdbc, Supplier<T> work) {
		try {
			return PausedNode.repeatIfEnded(() -> jdbc.withIdleTransactionLimit().inTransaction(work));
		}
		catch (DataAccessException ex) {
			throw new SchemaException(("Cannot prepare schema '%s' for Citus: %s; connect to the coordinator as the "
					+ "owner of the job store, while all data nodes are up")
				.formatted(jdbc.schema(), DatabaseFailure.cause(ex)), ex);
		}
	}

	@Override
	public void validate(DataSource dataSource, String schema) {
		SchemaJdbc jdbc = new SchemaJdbc(dataSource, schema);
		if (!jdbc.inTransaction(() -> Installation.pendingChanges(jdbc.template(), schema)).isEmpty()) {
			throw new SchemaException(("Distributed schema '%s' lacks the functions of this release; "
					+ "set workhorse.schema.mode=migrate, or call CitusSchemas.distribute as its owner")
				.formatted(schema), null);
		}
		verifyShardAccess(jdbc);
	}

	private void verifyShardAccess(SchemaJdbc jdbc) {
		warnOfUntestedVersion(jdbc.template());
		String isolation = isolationOnShard(jdbc);
		if (!isolation.equals("read committed")) {
			throw new SchemaException(
					("The data node of schema '%s' runs statements as %s, so limits and keys would not "
							+ "hold; set default_transaction_isolation to 'read committed' for this user on all data nodes")
						.formatted(jdbc.schema(), isolation),
					null);
		}
	}

	private static String isolationOnShard(SchemaJdbc jdbc) {
		try {
			return jdbc.queryOne(PROBE, new MapSqlParameterSource(), (row, index) -> row.getString("isolation"));
		}
		catch (DataAccessException ex) {
			if (ex.getRootCause() instanceof IOException || (ex.getRootCause() instanceof SQLException cause
					&& OUTAGE_SQL_STATES.matcher(String.valueOf(cause.getSQLState())).matches())) {
				throw ex;
			}
			throw new SchemaException(
					("Cannot use the shards of schema '%s' by name: %s; check that the user may read and "
							+ "write all its tables, and that Citus is version %s")
						.formatted(jdbc.schema(), DatabaseFailure.cause(ex), TESTED_CITUS_VERSION),
					ex);
		}
	}

	private void warnOfUntestedVersion(JdbcTemplate jdbc) {
		for (String version : jdbc.queryForList("select extversion from pg_extension where extname = 'citus'",
				String.class)) {
			if (!version.startsWith(TESTED_CITUS_VERSION + "-") && this.warnedCitusVersions.add(version)) {
				SetupWarnings.shared()
					.report(SetupWarning.UNSUPPORTED_VERSION,
							"Workhorse was tested with Citus {}, not {}; run its cluster tests before you move a job store",
							TESTED_CITUS_VERSION, version);
			}
		}
	}

}
