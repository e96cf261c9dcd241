package dev.workhorse.internal.schema;

import java.sql.Connection;
import java.sql.Statement;

import javax.sql.DataSource;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.runtime.SchemaSql;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OnEachLiquibase;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGStatement;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A migration works under unusual settings, or its failure names the real cause.
 */
@Tag(Kind.SCHEMA)
@OnEachLiquibase
class MigrationAdviceIntegrationTests {

	private static final int NEXT = JobSchema.VERSION + 1;

	@AutoClose
	private final TestDatabase database = TestDatabase.create("core",
			(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	@ParameterizedTest
	@ValueSource(strings = { "statement_timeout", "transaction_timeout" })
	void timeoutThatEndsAnIndexBuildIsNamed(String timeout) throws Exception {
		assumeTrue(JobSchema.isTrue(this.jdbc, "select current_setting(?, true) is not null", timeout),
				"PostgreSQL 17 has introduced transaction_timeout");
		try (Connection report = this.database.newConnection(); Statement statement = report.createStatement()) {
			statement.execute("begin isolation level repeatable read; select 1");
			assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> upgrade(with(timeout + " = '2s'")))
				.withMessageContaining("set " + timeout + " to 0")
				.withMessageNotContaining("right");
		}
		upgrade(this.database.dataSource());
		assertThat(JobSchema.version(this.jdbc, "workhorse", false)).isEqualTo(NEXT);
	}

	@Test
	void readOnlyDatabaseIsNamed() {
		assertThatExceptionOfType(SchemaException.class)
			.isThrownBy(() -> upgrade(with("default_transaction_read_only = on")))
			.withMessageContaining("connect to the primary");
	}

	@Test
	void otherFailureIsNotBlamedOnRights() {
		this.jdbc.execute("alter table workhorse.job add column region text");
		assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> upgrade(this.database.dataSource()))
			.withMessageContainingAll("already exists", "42701")
			.withMessageNotContaining("right");
	}

	@Test
	void nameThatPostgresReservesIsRefusedBeforeAnySql() {
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> Workhorse.builder(this.database.dataSource()).schema("pg_jobs"))
			.withMessageContaining("not begin with pg_");
		assertThatIllegalArgumentException().isThrownBy(() -> SchemaSql.create("pg_jobs"))
			.withMessageContaining("not begin with pg_");
	}

	@Test
	void driverThatPreparesEveryStatementCreatesAndUpgradesASchema() throws Exception {
		DataSource pool = this.database.newDataSource((config) -> {
			config.addDataSourceProperty("prepareThreshold", "-1");
			config.setMaximumPoolSize(2);
		});
		new SchemaMigrator(pool, "jobs", JobSchema.VERSION).migrate();
		new SchemaMigrator(pool, "jobs", NEXT).migrate();
		assertThat(JobSchema.version(this.jdbc, "jobs", false)).isEqualTo(NEXT);
		try (Connection connection = pool.getConnection();
				Statement statement = connection.prepareStatement("select")) {
			assertThat(statement.unwrap(PGStatement.class).isUseServerPrepare()).as("the application's setting")
				.isTrue();
		}
	}

	private DataSource with(String setting) {
		return this.database.newDataSource((config) -> config.setConnectionInitSql("set " + setting));
	}

	private static void upgrade(DataSource dataSource) {
		new SchemaMigrator(dataSource, "workhorse", NEXT).migrate();
	}

}
