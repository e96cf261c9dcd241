package dev.workhorse.internal.sql;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/**
 * Reads a connection's state from the PostgreSQL driver, without a round trip. An
 * application server's pool may load its own copy of the driver, which can only be called
 * by reflection.
 */
public final class DriverState {

	private DriverState() {
	}

	/**
	 * Whether the driver last saw the connection's transaction in the given state.
	 * Returns {@code false} if a wrapper hides the driver.
	 */
	public static boolean hasTransactionState(Connection connection, TransactionState state) throws SQLException {
		if (connection.isWrapperFor(BaseConnection.class)) {
			return connection.unwrap(BaseConnection.class).getTransactionState() == state;
		}
		return callGetterByReflection(connection, "getTransactionState") instanceof Enum<?> other
				&& other.name().equals(state.name());
	}

	/**
	 * Whether the server has reported that it is a standby. Returns {@code false} if a
	 * wrapper or a pooler hides that report.
	 */
	public static boolean isStandby(Connection connection) throws SQLException {
		return "on".equals(reportedParameter(connection, "in_hot_standby"));
	}

	/**
	 * Whether the server has reported that the session's transactions are read-only, as
	 * those of a reporting role often are.
	 */
	public static boolean isReadOnlyByDefault(Connection connection) throws SQLException {
		return "on".equals(reportedParameter(connection, "default_transaction_read_only"));
	}

	static @Nullable String serverEncoding(Connection connection) throws SQLException {
		return reportedParameter(connection, "server_encoding");
	}

	private static @Nullable String reportedParameter(Connection connection, String name) throws SQLException {
		if (connection.isWrapperFor(PGConnection.class)) {
			try {
				return connection.unwrap(PGConnection.class).getParameterStatus(name);
			}
			catch (RuntimeException ex) {
				// Zonky's test database returns a proxy that cannot pass this final
				// method on.
				return null;
			}
		}
		return (callGetterByReflection(connection, "getParameterStatuses") instanceof Map<?, ?> parameters)
				? (String) parameters.get(name) : null;
	}

	private static @Nullable Object callGetterByReflection(Connection connection, String getter) {
		try {
			// Find the driver's class loader through the metadata, because Spring's
			// proxies wrap the connection but not its metadata.
			ClassLoader loader = connection.getMetaData().unwrap(DatabaseMetaData.class).getClass().getClassLoader();
			Class<?> driver = Class.forName(BaseConnection.class.getName(), false, loader);
			return driver.getMethod(getter).invoke(connection.unwrap(driver));
		}
		catch (ReflectiveOperationException | SQLException | RuntimeException ex) {
			return null;
		}
	}

}
