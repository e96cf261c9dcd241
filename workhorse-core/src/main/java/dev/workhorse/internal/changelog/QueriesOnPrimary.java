package dev.workhorse.internal.changelog;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;

import dev.workhorse.internal.sql.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * Marks Liquibase's queries as {@link SqlStatement#ON_PRIMARY}. On a standby, they would
 * miss the tables and rows that Liquibase has just written.
 */
final class QueriesOnPrimary implements InvocationHandler {

	private final Object target;

	private QueriesOnPrimary(Object target) {
		this.target = target;
	}

	static Connection on(Connection connection) {
		return proxy(Connection.class, connection);
	}

	private static <T> T proxy(Class<T> type, T target) {
		return type.cast(Proxy.newProxyInstance(QueriesOnPrimary.class.getClassLoader(), new Class<?>[] { type },
				new QueriesOnPrimary(target)));
	}

	@Override
	public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
			throws Throwable {
		String name = method.getName();
		if (arguments != null && (name.equals("executeQuery") || name.equals("prepareStatement"))) {
			arguments[0] = SqlStatement.ON_PRIMARY + arguments[0];
		}
		try {
			Object result = method.invoke(this.target, arguments);
			return (name.equals("createStatement")) ? proxy(Statement.class, (Statement) result) : result;
		}
		catch (InvocationTargetException ex) {
			throw ex.getTargetException();
		}
	}

}
