package dev.workhorse.internal.sql;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;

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

	public static boolean isSupported(Connection connection) throws SQLException {
		return isPostgres(connection) && connection.getMetaData().getDatabaseMajorVersion() >= OLDEST_POSTGRESQL;
	}

	/**
	 * Build the message that explains why an unsupported server cannot be used.
	 * @param cure the advice on how to connect to another server
	 */
	public static String unsupportedServerMessage(Connection connection, String cure) throws SQLException {
		DatabaseMetaData server = connection.getMetaData();
		return ("Workhorse needs PostgreSQL %d or later, but the DataSource connects to %s %d; %s. "
				+ "To develop without PostgreSQL, add workhorse-spring-boot-starter-test, and start from a main class in "
				+ "src/test with SpringApplication.from(YourApplication::main).with(EmbeddedPostgresConfiguration.class)"
				+ ".run(args), as the end of docs/getting-started.md shows")
			.formatted(OLDEST_POSTGRESQL, server.getDatabaseProductName(), server.getDatabaseMajorVersion(), cure);
	}

}
