package dev.workhorse.internal.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.Audit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.PgBouncer;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which transactions get the {@link IdleTransactionLimit}.
 */
@Tag(Kind.EXHAUSTIVE)
class IdleTransactionLimitIntegrationTests {

	private static final String SHOW = "show idle_in_transaction_session_timeout";

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@ParameterizedTest
	@CsvSource({ "0, 40s, 2", "1d, 40s, 2", "1min, 40s, 2", "40s, 40s, 1", "9500ms, 9500ms, 1" })
	void limitEndsWithItsTransactionAndIsSentOnlyWhereItIsNeeded(String own, String expected, int sent)
			throws SQLException {
		try (Connection connection = database.database().newConnection()) {
			StatementCounter counter = StatementCounter.on(new SingleConnectionDataSource(connection, true));
			SchemaJdbc jdbc = new SchemaJdbc(counter.dataSource(), "workhorse").withIdleTransactionLimit();
			jdbc.template().execute("set idle_in_transaction_session_timeout = '%s'".formatted(own));
			assertThat(List.of(limitInTransaction(jdbc), limitInTransaction(jdbc.withGenericPlans())))
				.containsOnly(expected);
			assertThat(counter.sql()).filteredOn((sql) -> sql.contains("set_config")).hasSize(sent);
			assertThat(jdbc.template().queryForObject(SHOW, String.class)).isEqualTo(own);
		}
	}

	@Test
	void joinedTransactionGetsNoLimit() {
		SchemaJdbc jdbc = new SchemaJdbc(database.dataSource(), "workhorse").withIdleTransactionLimit();
		assertThat(database.transaction().<String>execute((status) -> limitInTransaction(jdbc))).isEqualTo("0");
	}

	@Test
	void cleanUpOfAWorkerHasTheLimit() {
		StatementCounter counter = StatementCounter.on(database.dataSource());
		database.jobs().cancel(database.queue().enqueue("mail", "old"), new Audit("anna", "not needed"));
		database.clock().advance(Duration.ofDays(2));
		try (Nodes nodes = new Nodes(database)) {
			Loops.of(nodes.start(counter.dataSource(), (builder) -> builder)).step(Maintenance.class);
		}
		assertThat(database.count("job")).isZero();
		assertThat(counter.sql()).filteredOn((sql) -> sql.contains("idle_in_transaction"))
			.hasSizeGreaterThanOrEqualTo(counter.commits())
			.isNotEmpty();
	}

	@Test
	void manualNodeSetsNoLimit() {
		StatementCounter counter = StatementCounter.on(database.dataSource());
		Workhorse node = Workhorse.builder(counter.dataSource())
			.manual()
			.handler(HandlerDefinition.of("tick", Void.class, (payload, job) -> null)
				.recurring(Recurrence.cron("@daily")))
			.build();
		node.start();
		node.stop(Duration.ZERO);
		assertThat(counter.commits()).isPositive();
		assertThat(counter.sql()).noneMatch((sql) -> sql.contains("idle_in_transaction"));
	}

	@Test
	@EnabledIf("dev.workhorse.testsupport.PgBouncer#isInstalled")
	void limitHoldsBehindAPoolerAndReachesNoOtherClient() {
		try (PgBouncer pooler = PgBouncer.inFrontOf(database.database());
				HikariDataSource pool = database.database().newDataSource((config) -> {
					config.setJdbcUrl(pooler.jdbcUrl());
					config.setInitializationFailTimeout(-1);
					config.setMaximumPoolSize(1);
				})) {
			SchemaJdbc jdbc = new SchemaJdbc(pool, "workhorse").withIdleTransactionLimit();
			assertThat(limitInTransaction(jdbc)).isEqualTo("40s");
			assertThat(jdbc.template().queryForObject(SHOW, String.class)).isEqualTo("0");
		}
	}

	private static String limitInTransaction(SchemaJdbc jdbc) {
		return jdbc.inTransaction(() -> jdbc.template().queryForObject(SHOW, String.class));
	}

}
