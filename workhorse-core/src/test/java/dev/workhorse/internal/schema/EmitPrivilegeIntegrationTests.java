package dev.workhorse.internal.schema;

import java.time.Duration;

import javax.sql.DataSource;

import dev.workhorse.runtime.SchemaMode;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.PostgresServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Starts nodes on a schema whose function {@code emit} has lost its privileges.
 */
@Tag(Kind.PROCESS)
class EmitPrivilegeIntegrationTests {

	private static final String EMIT = "select workhorse.emit('paid', '1', false)";

	@AutoClose
	private static final OwnPostgresServer server = PostgresServer.startOwn();

	private static final JdbcTemplate owner = new JdbcTemplate(connect(server.server().username()));

	private final JdbcTemplate reader = new JdbcTemplate(connect("reader"));

	@BeforeAll
	static void createSchemaAndRoles() {
		Workhorse.builder(connect(server.server().username())).build().prepareSchema();
		owner.execute("""
				create role reader login in role pg_read_all_data;
				create role app login in role pg_read_all_data, pg_write_all_data""");
	}

	@BeforeEach
	void losePrivileges() {
		owner.execute("update pg_proc set proacl = null where proname = 'emit'");
		this.reader.execute(EMIT);
	}

	@Test
	void nodeOfTheOwnerClosesTheFunction() {
		startAndStop(server.server().username());
		assertThatException().isThrownBy(() -> this.reader.execute(EMIT))
			.withStackTraceContaining("permission denied for function emit");
	}

	@Test
	void nodeOfAnotherUserStartsOnceTheOwnerHasRunTheStatementOfTheRefusal() {
		String refusal = catchThrowableOfType(SchemaException.class, () -> startAndStop("app")).getMessage();
		assertThat(refusal).contains("Every role can emit events");
		owner.execute(refusal.split("\"", -1)[1]);
		startAndStop("app");
		assertThatException().isThrownBy(() -> this.reader.execute(EMIT))
			.withStackTraceContaining("permission denied for function emit");
	}

	@Test
	void grantToEverybodyStays() {
		owner.execute("grant execute on function workhorse.emit to public");
		startAndStop(server.server().username());
		assertThat(this.reader.queryForObject(EMIT, String.class)).isNotNull();
	}

	private static void startAndStop(String user) {
		Workhorse node = Workhorse.builder(connect(user)).schemaMode(SchemaMode.VALIDATE).manual().build();
		try {
			node.start();
		}
		finally {
			node.stop(Duration.ZERO);
		}
	}

	private static DataSource connect(String user) {
		return new DriverManagerDataSource(server.server().jdbcUrl().replaceFirst("\\?.*", ""), user,
				server.server().password());
	}

}
