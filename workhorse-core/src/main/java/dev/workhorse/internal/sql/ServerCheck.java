package dev.workhorse.internal.sql;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;

import org.jspecify.annotations.Nullable;

/**
 * Tells whether a connection leads to a server that Workhorse supports.
 */
public final class ServerCheck {

	private static final int OLDEST_POSTGRESQL = 15;

	private ServerCheck() {
	}

	public static boolean isPostgres(Connection connection) throws SQLException {
		return "PostgreSQL".equals(connection.getMetaData().getDatabaseProductName());
	}

	/**
	 * Explain why a server cannot be used.
	 * @param cure how to connect to another one
	 * @return the message, or {@code null} if it can be used
	 */
	public static @Nullable String refusal(Connection connection, String cure) throws SQLException {
		DatabaseMetaData server = connection.getMetaData();
		if (isPostgres(connection) && server.getDatabaseMajorVersion() >= OLDEST_POSTGRESQL) {
			return null;
		}
		return ("Workhorse needs PostgreSQL %d or later, but the DataSource connects to %s %d; %s. "
				+ "To develop without PostgreSQL, add workhorse-spring-boot-starter-test, and start from a main class in "
				+ "src/test with SpringApplication.from(YourApplication::main).with(EmbeddedPostgresConfiguration.class)"
				+ ".run(args), as docs/development.md shows")
			.formatted(OLDEST_POSTGRESQL, server.getDatabaseProductName(), server.getDatabaseMajorVersion(), cure);
	}

}
