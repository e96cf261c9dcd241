package dev.workhorse.internal.handler;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.regex.Pattern;

import dev.workhorse.internal.sql.DriverState;
import dev.workhorse.internal.transaction.ConnectionHandles;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.ConnectionProxy;

/**
 * Detects whether a transaction was aborted by its only statement, as when a handler
 * begins with an insert and catches the duplicate key error. Rolling back then loses
 * nothing. PostgreSQL cannot report what an aborted transaction has written, so this
 * class proxies the connection until a statement has succeeded. It needs no round trip.
 * If the connection cannot be proxied, {@link #wasOnlyStatementAndFailedOn} returns
 * {@code false}.
 */
final class FirstStatement implements ConnectionHandle {

	private static final Pattern STATEMENT_SEPARATOR = Pattern.compile(";\\s*\\S");

	private final ConnectionHolder holder;

	private final @Nullable ConnectionHandle originalHandle;

	private @Nullable Connection targetConnection;

	private @Nullable Connection watchingProxy;

	private State state = State.NONE_YET;

	/**
	 * Start watching the statements that run on the connection of a transaction.
	 */
	FirstStatement(ConnectionHolder holder) {
		this.holder = holder;
		// Do not watch a connection that is in use, because its current user would bypass
		// the proxy.
		this.originalHandle = (!holder.isOpen()) ? holder.getConnectionHandle() : null;
		replaceHandle(this);
	}

	void stopWatching() {
		if (this.holder.getConnectionHandle() == this) {
			replaceHandle(this.originalHandle);
		}
	}

	private void replaceHandle(@Nullable ConnectionHandle handle) {
		if (this.originalHandle != null) {
			ConnectionHandles.replace(this.holder, handle);
		}
	}

	boolean wasOnlyStatementAndFailedOn(ConnectionHolder aborted) {
		return aborted == this.holder && this.state == State.FAILED_ALONE;
	}

	@Override
	public Connection getConnection() {
		Connection connection = requireOriginalHandle().getConnection();
		// Never proxy the driver's own connection, because the application may cast it.
		if (this.state == State.NOT_ALONE || connection instanceof BaseConnection) {
			return connection;
		}
		if (this.watchingProxy == null || connection != this.targetConnection) {
			this.targetConnection = connection;
			this.watchingProxy = watch(connection);
		}
		return this.watchingProxy;
	}

	@Override
	public void releaseConnection(Connection connection) {
		Connection unwatched = this.targetConnection;
		requireOriginalHandle()
			.releaseConnection((connection == this.watchingProxy && unwatched != null) ? unwatched : connection);
	}

	private ConnectionHandle requireOriginalHandle() {
		return Objects.requireNonNull(this.originalHandle);
	}

	private Connection watch(Connection connection) {
		return (Connection) proxy(ConnectionProxy.class, (proxy, method, arguments) -> {
			if (method.getName().equals("getTargetConnection")) {
				return connection;
			}
			detectSeveralStatements(arguments);
			Object result = call(connection, method, arguments);
			return (result instanceof Statement statement && this.state != State.NOT_ALONE)
					? watch(statement, method.getReturnType(), connection) : result;
		});
	}

	private Object watch(Statement statement, Class<?> type, Connection connection) {
		return proxy(type, (proxy, method, arguments) -> {
			if (!method.getName().startsWith("execute")) {
				return call(statement, method, arguments);
			}
			detectSeveralStatements(arguments);
			// JPA and COPY bypass the proxy. The driver's state shows whether they have
			// already begun the transaction.
			boolean alone = this.state == State.NONE_YET && !method.getName().endsWith("Batch")
					&& DriverState.hasTransactionState(connection, TransactionState.IDLE);
			this.state = State.NOT_ALONE;
			try {
				return call(statement, method, arguments);
			}
			catch (SQLException ex) {
				this.state = (alone) ? State.FAILED_ALONE : State.NOT_ALONE;
				throw ex;
			}
		});
	}

	// One SQL string can contain several statements, and one that fails may not be the
	// first.
	private void detectSeveralStatements(Object @Nullable [] arguments) {
		if (arguments != null && arguments[0] instanceof String sql && STATEMENT_SEPARATOR.matcher(sql).find()) {
			this.state = State.NOT_ALONE;
		}
	}

	private static Object proxy(Class<?> type, InvocationHandler handler) {
		return Proxy.newProxyInstance(FirstStatement.class.getClassLoader(), new Class<?>[] { type },
				(proxy, method, arguments) -> (method.getName().equals("equals") && arguments != null)
						? Boolean.valueOf(proxy == arguments[0]) : handler.invoke(proxy, method, arguments));
	}

	private static @Nullable Object call(Object target, Method method, Object @Nullable [] arguments) throws Throwable {
		try {
			return method.invoke(target, arguments);
		}
		catch (InvocationTargetException ex) {
			throw ex.getTargetException();
		}
	}

	/**
	 * Whether the transaction has run no statement yet, has run exactly one and that one
	 * failed, or may have run others or succeeded with one.
	 */
	private enum State {

		NONE_YET, FAILED_ALONE, NOT_ALONE

	}

}
