package dev.workhorse.test;

import java.sql.Connection;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Fails a test that uses a database other than PostgreSQL, such as H2, with a message
 * that explains what to do.
 */
final class TestDatabaseCheck {

	private TestDatabaseCheck() {
	}

	static void requirePostgres(JdbcTemplate jdbc) {
		String product = jdbc.execute((Connection connection) -> connection.getMetaData().getDatabaseProductName());
		if (!"PostgreSQL".equals(product)) {
			throw new IllegalStateException("""
					Workhorse needs PostgreSQL, but this test connects to %s. If the test needs no jobs, set the \
					property workhorse.enabled=false, and add @MockitoBean(types = Queue.class) with each Workhorse \
					type that your beans inject. Otherwise, give the test a PostgreSQL database: add \
					@Import(EmbeddedPostgresConfiguration.class), which needs no Docker, or use Testcontainers"""
				.formatted(product));
		}
	}

}
