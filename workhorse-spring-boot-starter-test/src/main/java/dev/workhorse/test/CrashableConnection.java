package dev.workhorse.test;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.Locale;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.jdbc.datasource.ConnectionProxy;

/**
 * Wraps a connection that a handler has obtained in a crash test. Each commit gets crash
 * points, and after the crash the connection can only roll back.
 */
final class CrashableConnection implements InvocationHandler {

	private static final Set<String> SQL_VERBS = Set.of("select", "insert", "update", "delete", "merge", "call");

	private final Connection target;

	private final CrashableHandlerCall call;

	private CrashableConnection(Connection target, CrashableHandlerCall call) {
		this.target = target;
		this.call = call;
	}

	/**
	 * Watch a connection if this thread runs a handler in a crash test.
	 */
	static Connection of(Connection target) {
		CrashableHandlerCall call = CrashableHandlerCall.current();
		if (call == null) {
			return target;
		}
		Class<?> type = (target instanceof ConnectionProxy) ? ConnectionProxy.class : Connection.class;
		return (Connection) proxy(type, new CrashableConnection(target, call));
	}

	private static Object proxy(Class<?> type, InvocationHandler handler) {
		return Proxy.newProxyInstance(CrashableConnection.class.getClassLoader(), new Class<?>[] { type },
				(proxy, method, arguments) -> switch (method.getName()) {
					case "equals" -> proxy == arguments[0];
					case "hashCode" -> System.identityHashCode(proxy);
					default -> handler.invoke(proxy, method, (arguments != null) ? arguments : new Object[0]);
				});
	}

	@Override
	public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
		CrashableHandlerCall.JdbcCall work = () -> AopUtils.invokeJoinpointUsingReflection(this.target, method,
				arguments);
		if (isInOriginalHandlerCall() && method.getName().equals("commit")) {
			return this.call.commitBetweenCrashPoints("commit", work);
		}
		if (isInOriginalHandlerCall() && method.getName().equals("setAutoCommit") && this.call.hasCrashed()
				&& !this.target.getAutoCommit()) {
			// Roll back first, because turning auto-commit on would commit the work of
			// the crashed handler.
			this.target.rollback();
		}
		Object result = work.run();
		return (result instanceof Statement statement && Statement.class.isAssignableFrom(method.getReturnType()))
				? proxy(method.getReturnType(),
						crashableStatementHandler(statement, proxy, sqlVerbOrDefault(arguments, "statement")))
				: result;
	}

	private InvocationHandler crashableStatementHandler(Statement statement, Object connection, String prepared) {
		return (proxy, method, arguments) -> {
			CrashableHandlerCall.JdbcCall work = () -> AopUtils.invokeJoinpointUsingReflection(statement, method,
					arguments);
			if (method.getName().equals("getConnection")) {
				return connection;
			}
			if (!isInOriginalHandlerCall() || !method.getName().startsWith("execute")) {
				return work.run();
			}
			this.call.throwIfCrashed();
			return (this.target.getAutoCommit())
					? this.call.commitBetweenCrashPoints(sqlVerbOrDefault(arguments, prepared), work) : work.run();
		};
	}

	// Only uses within the original handler call are watched, because the application may
	// keep the connection or hand it to another thread.
	private boolean isInOriginalHandlerCall() {
		return this.call.equals(CrashableHandlerCall.current());
	}

	private static String sqlVerbOrDefault(Object[] arguments, String otherwise) {
		String verb = (arguments.length > 0 && arguments[0] instanceof String sql)
				? sql.strip().split("\\s", 2)[0].toLowerCase(Locale.ROOT) : "";
		return (SQL_VERBS.contains(verb)) ? verb : otherwise;
	}

}
