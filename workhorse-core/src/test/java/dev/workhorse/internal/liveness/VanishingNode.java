package dev.workhorse.internal.liveness;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.StatementCounter;
import dev.workhorse.testsupport.TcpProxy;
import dev.workhorse.testsupport.TestDatabase;

import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * The connections of a node that vanishes just before it commits a certain statement. Its
 * sessions live on.
 */
public final class VanishingNode extends DelegatingDataSource implements AutoCloseable {

	private final TcpProxy proxy;

	private final HikariDataSource pool;

	private final ThreadLocal<Boolean> doomed = ThreadLocal.withInitial(() -> false);

	private final CountDownLatch vanished = new CountDownLatch(1);

	public VanishingNode(TestDatabase database, String jdbcUrl, String partOfStatement) {
		this.proxy = TcpProxy.inFrontOf(jdbcUrl);
		this.pool = database.newDataSource((config) -> {
			config.setJdbcUrl(this.proxy.jdbcUrl(jdbcUrl));
			config.setMinimumIdle(0);
		});
		setTargetDataSource(StatementCounter
			.on(this.pool, (sql) -> this.doomed.set(this.doomed.get() || sql.contains(partOfStatement)))
			.dataSource());
	}

	@Override
	public Connection getConnection() throws SQLException {
		Connection connection = super.getConnection();
		return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { Connection.class },
				(self, method, arguments) -> {
					if (method.getName().equals("equals")) {
						return self == arguments[0];
					}
					if (method.getName().equals("commit") && this.doomed.get()) {
						this.proxy.drop();
						this.proxy.refuse();
						this.vanished.countDown();
					}
					try {
						return method.invoke(connection, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getTargetException();
					}
				});
	}

	public void awaitVanishing() {
		Polling.await("the node's vanishing").until(() -> this.vanished.getCount() == 0);
	}

	@Override
	public void close() {
		this.proxy.heal();
		this.proxy.cutDropped();
		this.pool.close();
		this.proxy.close();
	}

}
