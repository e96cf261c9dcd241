package dev.workhorse.test;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;

import dev.workhorse.test.Savepoints.Transaction;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/**
 * A connection that imitates transactions with {@link Savepoints} on the test's
 * connection. With auto-commit, each statement gets its own savepoint.
 */
final class SavepointConnection implements InvocationHandler {

	private final Savepoints savepoints;

	private @Nullable Transaction transaction;

	private boolean autoCommit = true;

	private boolean readOnly;

	private boolean closed;

	private SavepointConnection(Savepoints savepoints) {
		this.savepoints = savepoints;
	}

	static Connection on(Savepoints savepoints) {
		return proxy(Connection.class, new SavepointConnection(savepoints));
	}

	private static <T> T proxy(Class<T> type, InvocationHandler handler) {
		return type
			.cast(Proxy.newProxyInstance(SavepointConnection.class.getClassLoader(), new Class<?>[] { type }, handler));
	}

	@Override
	public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) throws Throwable {
		Object[] arguments = (given != null) ? given : new Object[0];
		switch (method.getName() + "/" + arguments.length) {
			case "setAutoCommit/1" -> setAutoCommit((Boolean) arguments[0]);
			case "setReadOnly/1" -> this.readOnly = (Boolean) arguments[0];
			case "commit/0" -> detachTransaction().commit();
			case "rollback/0" -> detachTransaction().rollback();
			case "rollback/1" -> transaction().rollback((Savepoint) arguments[0]);
			case "releaseSavepoint/1" -> transaction().release((Savepoint) arguments[0]);
			case "close/0" -> {
				this.closed = true;
				detachTransaction().rollback();
			}
			case "setTransactionIsolation/1" -> {
				// Ignored: the isolation level cannot change, because the test's
				// transaction has already begun.
			}
			default -> {
				return invokeWithResult(proxy, method, arguments);
			}
		}
		return null;
	}

	private @Nullable Object invokeWithResult(Object proxy, Method method, Object[] arguments) throws Throwable {
		Connection target = this.savepoints.connection();
		return switch (method.getName()) {
			case "getAutoCommit" -> this.autoCommit;
			case "isClosed" -> this.closed;
			case "isReadOnly" -> this.readOnly;
			case "getTransactionIsolation" -> Connection.TRANSACTION_READ_COMMITTED;
			case "equals" -> proxy == arguments[0];
			case "hashCode" -> System.identityHashCode(proxy);
			case "setSavepoint" -> transaction().track((Savepoint) invokeInTransaction(target, method, arguments));
			case "unwrap" -> unwrap(target, method, arguments);
			case "createStatement", "prepareStatement", "prepareCall" ->
				proxyStatement(proxy, method.getReturnType(), invokeTarget(target, method, arguments));
			default -> invokeTarget(target, method, arguments);
		};
	}

	private Object unwrap(Connection target, Method unwrap, Object[] type) throws Throwable {
		if (this.autoCommit) {
			return invokeTarget(target, unwrap, type);
		}
		if (!BaseConnection.class.equals(type[0]) || !transaction().isIdle()) {
			// Treat unwrap like a SQL statement, which first sets the savepoint of this
			// connection's transaction, because the caller may write through the driver's
			// own API, such as COPY.
			return invokeInTransaction(target, unwrap, type);
		}
		// Report the state of the job's transaction, which is only a savepoint. The
		// driver would report the state of the enclosing test transaction, which is
		// always open.
		return proxy(BaseConnection.class,
				(proxy, method, arguments) -> (method.getName().equals("getTransactionState") && transaction().isIdle())
						? TransactionState.IDLE
						: invokeTarget(invokeInTransaction(target, unwrap, type), method, arguments));
	}

	private Object proxyStatement(Object connection, Class<?> type, Object target) {
		return proxy(type, (proxy, method, arguments) -> switch (method.getName()) {
			case "getConnection" -> connection;
			case "equals" -> proxy == arguments[0];
			default -> (method.getName().startsWith("execute")) ? invokeInTransaction(target, method, arguments)
					: invokeTarget(target, method, arguments);
		});
	}

	private Object invokeInTransaction(Object target, Method method, Object[] arguments) throws Throwable {
		transaction().enter();
		if (!this.autoCommit) {
			return invokeTarget(target, method, arguments);
		}
		Transaction single = detachTransaction();
		try {
			Object result = invokeTarget(target, method, arguments);
			single.commit();
			return result;
		}
		catch (Throwable ex) {
			single.rollback();
			throw ex;
		}
	}

	private static Object invokeTarget(Object target, Method method, Object[] arguments) throws Throwable {
		try {
			return method.invoke(target, arguments);
		}
		catch (InvocationTargetException ex) {
			throw ex.getTargetException();
		}
	}

	private void setAutoCommit(boolean autoCommit) throws SQLException {
		if (autoCommit != this.autoCommit) {
			detachTransaction().commit();
			this.autoCommit = autoCommit;
		}
	}

	private Transaction transaction() {
		if (this.transaction == null) {
			// Like the PostgreSQL driver, ignore read-only in auto-commit mode.
			this.transaction = this.savepoints.begin(this.readOnly && !this.autoCommit);
		}
		return this.transaction;
	}

	private Transaction detachTransaction() {
		Transaction ending = transaction();
		this.transaction = null;
		return ending;
	}

}
