package dev.workhorse.internal.citus;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

import dev.workhorse.citus.CitusSchemas;
import dev.workhorse.internal.schema.SchemaException;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.runtime.SchemaMode;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Fails for a statement or function that cannot run on shards. Here a shard is a second
 * table with its own row type, and the user has no right to the first.
 */
@DisabledIf(value = Cluster.IS_GIVEN, disabledReason = "It imitates shards on plain PostgreSQL")
class EveryStatementIntegrationTests {

	private static TestDatabase database;

	private static JdbcTemplate jdbc;

	private static SchemaJdbc store;

	@BeforeAll
	static void createShards() {
		database = TestDatabase.create("plain", (dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());
		jdbc = new JdbcTemplate(database.dataSource());
		StandInCatalog.create(jdbc, "_1");
		List<String> all = jdbc.queryForList("select logicalrelid from pg_dist_shard", String.class);
		all.forEach((table) -> jdbc
			.execute("create table %1$s_1 (like %1$s including all); grant all on %1$s_1 to public".formatted(table)));
		jdbc.execute("insert into workhorse.key_secret_1 default values");
		jdbc.execute("grant usage on schema workhorse to public; grant all on workhorse.key_secret to public");
		prepare(SchemaMode.MIGRATE);
		store = new SchemaJdbc(database.newDataSource((config) -> config.setConnectionInitSql("set role pg_monitor")),
				"workhorse");
	}

	@AfterAll
	static void drop() {
		database.close();
	}

	private static void prepare(SchemaMode mode) {
		Workhorse.builder(database.dataSource()).schemaMode(mode).build().prepareSchema();
	}

	static Stream<Named<SqlStatement>> statements() {
		assertThat(Statements.ALL).hasSizeGreaterThan(150);
		return Statements.ALL.stream().map((statement) -> Named.of(statement.path(), statement));
	}

	@ParameterizedTest
	@MethodSource("statements")
	void statementRunsOnShardsAlone(SqlStatement statement) {
		runWithNulls(store, statement);
	}

	/**
	 * Plan and run a statement. Only its values may be refused.
	 */
	static void runWithNulls(SchemaJdbc store, SqlStatement statement) {
		MapSqlParameterSource values = new MapSqlParameterSource();
		statement.parameters().forEach((name) -> values.addValue(name, null));
		new TransactionTemplate(new JdbcTransactionManager(store.template().getDataSource()))
			.executeWithoutResult((status) -> {
				status.setRollbackOnly();
				try {
					store.extract(statement, values, ResultSet::next);
				}
				catch (DataAccessException ex) {
					SQLException cause = (SQLException) ex.getRootCause();
					assertThat(cause.getSQLState()).as("%s: %s", statement.path(), cause.getMessage())
						.matches("2[23]...");
				}
			});
	}

	@Test
	void nobodyMayCallAFunctionThatRunsAsItsOwnerWithoutAGrant() {
		assertThat(jdbc.queryForList(
				"""
						select proname
						from pg_proc
						where prosecdef and prorettype <> to_regtype('trigger') and has_function_privilege('public', oid, 'execute')
						""",
				String.class))
			.isEmpty();
	}

	@Test
	void everyGeneratedFunctionCompilesAndHasNoDynamicSql() {
		List<String> definitions = jdbc.queryForList(
				"select pg_get_functiondef(oid) from pg_proc where strpos(prosrc, ?) > 0 and proname <> 'whc_copy_grants'",
				String.class, GeneratedFunction.HASH_PREFIX);
		assertThat(definitions).hasSizeGreaterThan(Statements.ALL.size()).allSatisfy((definition) -> {
			// these mean something else on a data node
			assertThat(definition).doesNotContainPattern("\\bexecute\\b|on constraint|pg_notify|pg_backend_pid");
			jdbc.execute(definition);
		});
	}

	@Test
	void writesWaitForMovesEvenInsideFunctionsAndReadsDoNot() {
		assertThat(call("durable/may-write-step.sql")).startsWith("with writes");
		assertThat(call("sql/try-lock.sql")).startsWith("with writes");
		assertThat(call("operations/query/find-job.sql")).startsWith("select");
		// it ends the transactions that a move waits for
		assertThat(call("worker/recording/end-transactions.sql")).startsWith("select");
	}

	private String call(String file) {
		return new FunctionForm("workhorse").of(SqlStatement.read("dev/workhorse/internal/" + file), jdbc).text();
	}

	@Test
	void changedFunctionIsRefusedUntilItIsCopiedAgain() {
		prepare(SchemaMode.VALIDATE);
		jdbc.execute("alter function workhorse.held_back_jobs cost 101");
		assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> prepare(SchemaMode.VALIDATE))
			.withMessageContaining("lacks the functions of this release");
		CitusSchemas.distribute(database.dataSource(), "workhorse");
		prepare(SchemaMode.VALIDATE);
	}

	@Test
	void startIsRefusedIfShardsCannotBeReachedByName() {
		jdbc.execute("alter table workhorse.key_secret_1 rename to hidden");
		try {
			assertThatExceptionOfType(SchemaException.class)
				.isThrownBy(Workhorse.builder(database.dataSource()).schemaMode(SchemaMode.NONE).build()::start)
				.withMessageContaining("Cannot use the shards of schema 'workhorse' by name");
		}
		finally {
			jdbc.execute("alter table workhorse.hidden rename to key_secret_1");
		}
	}

	@Test
	void localSchemaKeepsPlainStatements() {
		Workhorse.builder(database.dataSource()).schema("local").build().prepareSchema();
		SqlStatement statement = Statements.ALL.get(0);
		assertThat(new FunctionForm("local").of(statement, jdbc)).isSameAs(statement.inSchema("local"));
	}

	@Test
	void schemaWithoutAStoreIsNotDistributed() {
		assertThatExceptionOfType(SchemaException.class)
			.isThrownBy(() -> CitusSchemas.distribute(database.dataSource(), "missing"))
			.withMessageContaining("'missing' is absent");
	}

}
