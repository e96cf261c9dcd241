package dev.workhorse.internal.sql;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;

import dev.workhorse.CoreDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link GenericPlan}.
 */
class GenericPlanIntegrationTests {

	private static final SqlStatement READ_SETTINGS = SqlStatement.read("read-settings.sql", (path) -> """
			select concat_ws(
			  ' ', current_setting('plan_cache_mode'), current_setting('enable_seqscan'),
			  current_setting('enable_bitmapscan'), current_setting('jit')
			)
			where 1 / :divisor = 1""");

	private static final String OWN = "force_custom_plan on off on";

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	private Connection connection;

	private SchemaJdbc plain;

	private SchemaJdbc generic;

	static List<String> driverSettings() {
		return List.of("prepareThreshold=-1", "prepareThreshold=0", "prepareThreshold=1", "preferQueryMode=simple",
				"prepareThreshold=-1&autosave=always");
	}

	@AfterEach
	void disconnect() throws SQLException {
		this.connection.close();
	}

	@ParameterizedTest
	@MethodSource("driverSettings")
	void onlyTheStatementSeesTheSettings(String driverSettings) throws SQLException {
		connect(driverSettings);
		this.connection.setAutoCommit(false);
		for (int call = 0; call < 3; call++) {
			assertThat(settings(this.generic, 1)).isEqualTo("force_generic_plan off off off");
			assertThat(settings(this.plain, 1)).isEqualTo(OWN);
		}
		this.plain.template().execute("set local enable_bitmapscan = on");
		settings(this.generic, 1);
		assertThat(settings(this.plain, 1)).isEqualTo("force_custom_plan on on on");
		this.connection.commit();
		assertThat(settings(this.plain, 1)).isEqualTo(OWN);
	}

	@ParameterizedTest
	@MethodSource("driverSettings")
	void sessionKeepsItsSettingsWithAutoCommit(String driverSettings) throws SQLException {
		connect(driverSettings);
		assertThat(settings(this.generic, 1)).isNotEmpty();
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> settings(this.generic, 0));
		assertThat(settings(this.plain, 1)).isEqualTo(OWN);
	}

	@Test
	void rollbackToASavepointRestoresTheSettingsAfterAFailure() throws SQLException {
		connect("autosave=never");
		this.connection.setAutoCommit(false);
		Savepoint savepoint = this.connection.setSavepoint();
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> settings(this.generic, 0));
		this.connection.rollback(savepoint);
		assertThat(settings(this.plain, 1)).isEqualTo(OWN);
	}

	@Test
	void automaticRollbackOfTheDriverRestoresTheSettingsAfterAFailure() throws SQLException {
		connect("autosave=always");
		this.connection.setAutoCommit(false);
		assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> settings(this.generic, 0));
		assertThat(settings(this.plain, 1)).isEqualTo(OWN);
	}

	@ParameterizedTest
	@MethodSource("driverSettings")
	void updateReturnsItsOwnCount(String driverSettings) throws SQLException {
		connect(driverSettings);
		this.plain.template().execute("create temporary table number (value integer)");
		SqlStatement insert = SqlStatement.read("insert.sql",
				(path) -> "insert into number select generate_series(1, :count)");
		assertThat(this.generic.update(insert, new MapSqlParameterSource("count", 3))).isEqualTo(3);
	}

	@Test
	void functionCallIsSentAsItIs() throws SQLException {
		connect("autosave=never");
		SqlStatement call = READ_SETTINGS.asFunctionCall(READ_SETTINGS.toString());
		assertThat(this.generic.<String>queryOne(call, new MapSqlParameterSource("divisor", 1),
				(row, index) -> row.getString(1)))
			.isEqualTo(OWN);
	}

	private void connect(String driverSettings) throws SQLException {
		this.connection = DriverManager.getConnection(database.database().jdbcUrl() + "&" + driverSettings);
		this.plain = new SchemaJdbc(new SingleConnectionDataSource(this.connection, true), "workhorse");
		this.generic = this.plain.withGenericPlans();
		List.of("plan_cache_mode = force_custom_plan", "enable_bitmapscan = off", "jit = on")
			.forEach((setting) -> this.plain.template().execute("set " + setting));
	}

	private static String settings(SchemaJdbc jdbc, int divisor) {
		return jdbc.queryOne(READ_SETTINGS, new MapSqlParameterSource("divisor", divisor),
				(row, index) -> row.getString(1));
	}

}
