package dev.workhorse.internal.transaction;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a database on a running server. An id stored in the database would not do,
 * because a database that is created from a template, a dump or a snapshot would inherit
 * that id.
 *
 * @param name the name of the database
 * @param serverStart when its server started, in microseconds
 * @param standby whether the server is a standby
 */
public record DatabaseId(String name, long serverStart, boolean standby) {

	private static final Pattern POSTGRES_URL = Pattern.compile(":postgresql:(?://[^/]*/)?([^?]*)");

	private static final String IDENTITY_QUERY = """
			select current_database(), cast(extract(epoch from pg_postmaster_start_time()) * 1e6 as bigint),
			pg_is_in_recovery()
			""";

	static DatabaseId of(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery(IDENTITY_QUERY)) {
			row.next();
			return new DatabaseId(row.getString(1), row.getLong(2), row.getBoolean(3));
		}
	}

	static String queryName(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery("select current_database()")) {
			row.next();
			return row.getString(1);
		}
	}

	/**
	 * Read the server's system identifier, which its standbys share.
	 */
	static long querySystemIdentifier(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery("select system_identifier from pg_control_system()")) {
			row.next();
			return row.getLong(1);
		}
	}

	// Asks first, because a refusal would abort the caller's transaction.
	static boolean mayQuerySystemIdentifier(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet row = statement
					.executeQuery("select has_function_privilege('pg_control_system()', 'execute')")) {
			row.next();
			return row.getBoolean(1);
		}
	}

	static Optional<String> nameInUrl(String url) {
		Matcher parts = POSTGRES_URL.matcher(url);
		return parts.find() ? Optional.of(parts.group(1)) : Optional.empty();
	}

}
