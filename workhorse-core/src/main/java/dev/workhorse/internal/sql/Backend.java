package dev.workhorse.internal.sql;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import org.postgresql.PGConnection;

/**
 * Asks which server process answers a connection.
 */
public final class Backend {

	private Backend() {
	}

	/**
	 * Whether no pooler is in between. A pooler gives its clients a process id of its
	 * own, which differs from that of the backend.
	 */
	public static boolean isDirect(Connection connection) throws SQLException {
		return pid(connection) == connection.unwrap(PGConnection.class).getBackendPID();
	}

	/**
	 * Return the process id of the backend that answers now. Behind a pooler, another one
	 * may answer next.
	 */
	public static int pid(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery("select pg_backend_pid()")) {
			row.next();
			return row.getInt(1);
		}
	}

}
