package dev.workhorse.test;

import java.lang.reflect.Modifier;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

import javax.sql.DataSource;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Proxies the application's {@code DataSource}s. While a test runs jobs, the proxies
 * return wrappers around the connection of the test's transaction, so that the jobs run
 * inside that transaction. In a crash test, they also wrap the connections of handlers to
 * detect crash points.
 */
final class SharedConnections implements BeanPostProcessor {

	/**
	 * The test connections that are shared with jobs on this thread, keyed by the
	 * original {@code DataSource} bean.
	 */
	private static final ThreadLocal<Map<Object, Savepoints>> SAVEPOINTS_BY_DATA_SOURCE = ThreadLocal
		.withInitial(Map::of);

	private final Map<DataSource, Object> dataSourcesByProxy = new ConcurrentHashMap<>();

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (!(bean instanceof DataSource)) {
			return bean;
		}
		ProxyFactory factory = new ProxyFactory(bean);
		// Use a class proxy if possible, because the application may inject the
		// DataSource by its concrete class.
		factory.setProxyTargetClass(!Modifier.isFinal(bean.getClass().getModifiers()));
		factory.addAdvice((MethodInterceptor) (invocation) -> {
			Savepoints shared = SAVEPOINTS_BY_DATA_SOURCE.get().get(bean);
			Object result = (shared != null) ? invokeWithSharedConnection(invocation, shared) : invocation.proceed();
			return (result instanceof Connection connection
					&& invocation.getMethod().getReturnType() == Connection.class) ? CrashableConnection.of(connection)
							: result;
		});
		DataSource proxy = (DataSource) factory.getProxy(bean.getClass().getClassLoader());
		this.dataSourcesByProxy.put(proxy, bean);
		return proxy;
	}

	private static @Nullable Object invokeWithSharedConnection(MethodInvocation invocation, Savepoints shared)
			throws Throwable {
		String method = invocation.getMethod().getName();
		// Pose as a SingleConnectionDataSource. Otherwise, Workhorse would record an
		// effect (a step that acts on an external system) on a second database
		// connection, which could not see the test's uncommitted job.
		if (method.equals("isWrapperFor") && SingleConnectionDataSource.class.equals(invocation.getArguments()[0])) {
			return true;
		}
		return (method.equals("getConnection")) ? SavepointConnection.on(shared) : invocation.proceed();
	}

	/**
	 * Wrap work so that it uses the connections of the current transaction.
	 * @param differences receives a message for each behaviour of real transactions that
	 * the shared connections could not imitate
	 * @return the work, to be run on any thread
	 */
	IntSupplier withSharedConnections(IntSupplier work, Consumer<String> differences) {
		Map<Object, Savepoints> shared = new HashMap<>();
		this.dataSourcesByProxy.forEach((proxy, target) -> {
			if (TransactionSynchronizationManager.getResource(proxy) instanceof ConnectionHolder holder
					&& isPostgres(holder.getConnection())) {
				shared.put(target, savepoints(holder.getConnection(), differences));
			}
		});
		return () -> {
			SAVEPOINTS_BY_DATA_SOURCE.set(shared);
			try {
				return work.getAsInt();
			}
			finally {
				SAVEPOINTS_BY_DATA_SOURCE.remove();
			}
		};
	}

	private static boolean isPostgres(Connection connection) {
		try {
			return connection.isWrapperFor(PGConnection.class);
		}
		catch (SQLException ex) {
			throw new IllegalStateException("A connection of this test is not usable", ex);
		}
	}

	private static Savepoints savepoints(Connection connection, Consumer<String> differences) {
		try {
			return new Savepoints(connection, differences);
		}
		catch (SQLException ex) {
			throw new IllegalStateException("Jobs cannot run in the transaction of this test", ex);
		}
	}

	static boolean isSharing() {
		return !SAVEPOINTS_BY_DATA_SOURCE.get().isEmpty();
	}

}
