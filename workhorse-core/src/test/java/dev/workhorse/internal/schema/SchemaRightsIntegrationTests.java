package dev.workhorse.internal.schema;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.UUID;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.internal.key.KeySecretException;
import dev.workhorse.runtime.SchemaMode;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OnEachLiquibase;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Checking the schema instead of changing it, and users with few rights.
 */
@Tag(Kind.SCHEMA)
@OnEachLiquibase
class SchemaRightsIntegrationTests {

	private final TestDatabase database = TestDatabase.create("core",
			(dataSource) -> prepare(dataSource, SchemaMode.MIGRATE));

	private final JdbcTemplate jdbc = new JdbcTemplate(this.database.dataSource());

	private final String user = "limited_" + this.database.name();

	private DataSource limited;

	@BeforeEach
	void createUser() {
		this.jdbc.execute("create role " + this.user);
		this.limited = this.database.newDataSource((config) -> config.setConnectionInitSql("set role " + this.user));
	}

	@AfterEach
	void close() {
		this.jdbc.execute("drop owned by " + this.user);
		this.jdbc.execute("drop role " + this.user);
		this.database.close();
	}

	@Test
	void absentSchemaIsToldApartWhenItIsOnlyValidated() {
		dropSchema();
		assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> prepare(this.limited, SchemaMode.VALIDATE))
			.withMessageContainingAll("'workhorse' is absent", "workhorse.schema.mode=migrate");
	}

	@Test
	void olderSchemaIsRefusedAndANewerOneIsNot() {
		assertThatCode(() -> prepare(this.database.dataSource(), SchemaMode.VALIDATE)).doesNotThrowAnyException();
		version(0);
		assertThatExceptionOfType(SchemaException.class)
			.isThrownBy(() -> prepare(this.database.dataSource(), SchemaMode.VALIDATE))
			.withMessageContainingAll("at version 0", "version " + JobSchema.VERSION + " is needed");
		version(99);
		assertThatCode(() -> prepare(this.database.dataSource(), SchemaMode.VALIDATE)).doesNotThrowAnyException();
	}

	@Test
	void modeNoneTouchesNothing() {
		dropSchema();
		prepare(this.limited, SchemaMode.NONE);
		assertThat(new JobSchema(this.database.dataSource(), "workhorse").version()).isNull();
	}

	@Test
	void userWithoutTheRightToCreateIsToldWhatToDo() {
		dropSchema();
		assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> prepare(this.limited, SchemaMode.MIGRATE))
			.withMessageContainingAll("'workhorse'", "permission denied", "workhorse.schema.mode=validate");
		assertThat(new JobSchema(this.database.dataSource(), "workhorse").version()).isNull();
	}

	@Test
	void userMayMigrateASchemaThatWasCreatedForIt() {
		dropSchema();
		this.jdbc.execute("create schema workhorse authorization " + this.user);
		prepare(this.limited, SchemaMode.MIGRATE);
		prepare(this.limited, SchemaMode.MIGRATE);
		UUID job = queue(this.limited);
		assertThat(queue(this.limited)).isEqualTo(job);
	}

	@Test
	void userWhoMayOnlyReadAndWriteRowsValidatesAndEnqueues() {
		this.jdbc.execute("grant usage on schema workhorse to " + this.user);
		this.jdbc.execute("grant select, insert, update, delete on all tables in schema workhorse to " + this.user);
		prepare(this.limited, SchemaMode.VALIDATE);
		assertThat(queue(this.limited)).isEqualTo(queue(this.limited));
	}

	@Test
	void userWhoMayNotUseTheSchemaIsToldTheGrants() {
		assertThatExceptionOfType(SchemaException.class).isThrownBy(() -> prepare(this.limited, SchemaMode.VALIDATE))
			.withMessageContainingAll("permission denied", "grant the database user usage on the schema");
	}

	@Test
	void secretThatRowLevelSecurityHidesIsNotCalledLost() {
		this.jdbc.execute("""
				grant usage on schema workhorse to %1$s;
				grant select, insert, update, delete on all tables in schema workhorse to %1$s;
				alter table workhorse.key_secret enable row level security
				""".formatted(this.user));
		assertThatExceptionOfType(KeySecretException.class).isThrownBy(() -> queue(this.limited))
			.withMessageContaining("disable row level security")
			.withMessageNotContainingAny("lost", "insert into");
		this.jdbc.execute("create policy everything on workhorse.key_secret using (true)");
		assertThat(queue(this.limited)).isEqualTo(queue(this.limited));
	}

	@Test
	void userWhoActsAsAnOwnerRoleEndsItsOwnBlockedSession() throws SQLException {
		String login = this.user + "_login";
		this.jdbc.execute("""
				grant usage on schema workhorse to %1$s;
				create role %2$s login password 'test' in role %1$s;
				alter role %2$s set role %1$s
				""".formatted(this.user, login));
		try (Connection handler = connectAs(login); Connection worker = connectAs(login)) {
			on(handler).execute("begin; select pg_advisory_xact_lock_shared(42)");
			on(worker).execute("begin");
			assertThat(on(worker).queryForList("select workhorse.end_transactions('{42}')", Boolean.class))
				.containsExactly(true);
			assertThat(on(worker).queryForObject("select current_user", String.class)).isEqualTo(this.user);
			Polling.await("the handler's session to end").until(() -> !handler.isValid(5));

			// The session of another user is still out of reach.
			try (Connection other = this.database.newConnection()) {
				on(other).execute("begin; select pg_advisory_xact_lock_shared(43)");
				assertThat(on(worker).queryForList("select workhorse.end_transactions('{43}')", Boolean.class))
					.containsExactly(false);
			}
		}
		finally {
			this.jdbc.execute("drop role " + login);
		}
	}

	private void dropSchema() {
		this.jdbc.execute("drop schema workhorse cascade");
	}

	private Connection connectAs(String login) throws SQLException {
		return DriverManager.getConnection(this.database.jdbcUrl() + "&user=" + login + "&password=test");
	}

	private static JdbcTemplate on(Connection connection) {
		return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
	}

	private static UUID queue(DataSource dataSource) {
		return Workhorse.builder(dataSource).build().queue().enqueue("type", 1, EnqueueOptions.idempotencyKey("k"));
	}

	private static void prepare(DataSource dataSource, SchemaMode mode) {
		Workhorse.builder(dataSource).schemaMode(mode).build().prepareSchema();
	}

	private void version(int version) {
		this.jdbc.execute("create or replace function workhorse.schema_version() returns integer language sql immutable"
				+ " as 'select " + version + "'");
	}

}
