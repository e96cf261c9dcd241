package dev.workhorse.internal.schema;

import java.sql.ResultSet;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Idempotency;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OnEachLiquibase;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * With the application's settings for the driver and the session, a node creates its
 * schema, runs jobs and upgrades the schema.
 */
@Tag(Kind.SCHEMA)
@OnEachLiquibase
class DriverSettingsIntegrationTests {

	@AutoClose
	private final TestDatabase database = TestDatabase.create("empty", (dataSource) -> {
	});

	@AutoClose
	private final Logs logs = new Logs();

	@ParameterizedTest
	@ValueSource(strings = { "defaultRowFetchSize=1", "autosave=always&cleanupSavepoints=true",
			"autosave=conservative&options=-c%20default_transaction_isolation=serializable",
			"preferQueryMode=simple&reWriteBatchedInserts=true",
			"prepareThreshold=0&stringtype=unspecified&currentSchema=absent",
			"preferQueryMode=extendedCacheEverything&binaryTransfer=false&defaultRowFetchSize=100",
			"options=-c%20statement_timeout=30s%20-c%20lock_timeout=10s%20-c%20idle_in_transaction_session_timeout=30s" })
	void nodeWorksWith(String settings) {
		DataSource pool = pool(settings);
		Workhorse node = Workhorse.builder(pool)
			.handler(HandlerDefinition
				.of("echo", String.class, (text, job) -> job.checkpoint("step", String.class, () -> text))
				.inTransaction())
			.workOn("default", 1)
			.keyWait(Duration.ofSeconds(5))
			.build();
		node.start();
		try {
			List<EnqueueRequest> requests = IntStream.range(0, 3)
				.mapToObj((n) -> new EnqueueRequest("echo", "x", EnqueueOptions.idempotency(Idempotency.key("k" + n))))
				.toList();
			UUID first = node.queue().enqueueAll(requests.subList(0, 1)).get(0).jobId();
			awaitSuccess(node, first);
			List<EnqueueResult> results = new TransactionTemplate(new JdbcTransactionManager(pool))
				.execute((status) -> node.queue().enqueueAll(requests));
			assertThat(results.get(0).jobId()).isEqualTo(first);
			results.forEach((result) -> awaitSuccess(node, result.jobId()));
			assertThat(node.jobs().issues().items()).isEmpty();
		}
		finally {
			node.stop(Duration.ofSeconds(10));
		}
		new SchemaMigrator(pool, "workhorse", JobSchema.VERSION + 1).migrate();
		assertThat(new JobSchema(pool, "workhorse").version()).isEqualTo(JobSchema.VERSION + 1);
		assertThat(this.logs.warnings()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "statement_timeout", "idle_in_transaction_session_timeout" })
	void schemaIsCreatedWithoutTheLimitOf(String timeout) {
		onEachChange("if current_setting('%s') <> '0' then raise 'The limit applies'; end if".formatted(timeout));
		DataSource pool = pool("options=-c%20" + timeout + "=1min");
		new SchemaMigrator(pool, "workhorse", JobSchema.VERSION).migrate();
		assertThat(new JdbcTemplate(pool).queryForObject("show " + timeout, String.class)).isEqualTo("1min");
	}

	@Test
	void statementRunsToItsEndAlthoughOnlyItsFirstRowIsRead() {
		SchemaJdbc jdbc = new SchemaJdbc(pool("defaultRowFetchSize=1"), "workhorse");
		jdbc.template().execute("create sequence calls");
		SqlStatement call = SqlStatement.read("call.sql",
				(path) -> "select nextval('calls') from generate_series(1, 5)");
		jdbc.inTransaction(() -> jdbc.extract(call, new MapSqlParameterSource(), ResultSet::next));
		assertThat(jdbc.template().queryForObject("select last_value from calls", Integer.class)).isEqualTo(5);
	}

	@Test
	void objectInUseIsNotBlamedOnOldNodes() {
		onEachChange("raise object_in_use");
		assertThatExceptionOfType(SchemaException.class)
			.isThrownBy(() -> new SchemaMigrator(this.database.dataSource(), "workhorse", JobSchema.VERSION).migrate())
			.withMessageContaining("SQL state 55006")
			.withMessageNotContaining("old release");
	}

	private void onEachChange(String statement) {
		new JdbcTemplate(this.database.dataSource()).execute("""
				create function on_change() returns event_trigger language plpgsql as $$ begin %s; end $$;
				create event trigger on_change on ddl_command_start execute function on_change()
				""".formatted(statement));
	}

	private DataSource pool(String settings) {
		return this.database.newDataSource((config) -> config.setJdbcUrl(this.database.jdbcUrl() + "&" + settings));
	}

	private static void awaitSuccess(Workhorse node, UUID job) {
		Polling.await().until(() -> node.jobs().find(job).orElseThrow().state() == JobState.SUCCEEDED);
	}

}
