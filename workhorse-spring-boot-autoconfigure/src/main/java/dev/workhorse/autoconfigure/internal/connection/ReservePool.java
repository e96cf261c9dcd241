package dev.workhorse.autoconfigure.internal.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import com.zaxxer.hikari.util.Credentials;
import dev.workhorse.internal.transaction.ConnectionReserve;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/**
 * A small copy of the application's pool, which supplies connections for operator
 * requests, such as job searches, only while that pool is exhausted. The worker's pool
 * cannot serve this purpose: a slow search would delay heartbeats and the storing of job
 * results, and its planner settings do not suit searches.
 */
final class ReservePool extends HikariDataSource implements ConnectionReserve {

	private static final Logger logger = LoggerFactory.getLogger(ReservePool.class);

	/**
	 * Two connections, so that an operator can still abort jobs through one while a slow
	 * job search occupies the other.
	 */
	private static final int MAX_CONNECTIONS = 2;

	/**
	 * How long an unused connection stays open. This is the shortest idle timeout that
	 * HikariCP allows.
	 */
	private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

	private static final Set<Class<?>> PASS_THROUGH_PROXY_TYPES = Set.of(LazyConnectionDataSourceProxy.class,
			TransactionAwareDataSourceProxy.class);

	private final HikariDataSource applicationPool;

	private ReservePool(HikariDataSource application) {
		this.applicationPool = application;
	}

	/**
	 * Create a small spare copy of the application's pool, or return {@code null} if the
	 * {@code DataSource} is not a plain HikariCP pool. A wrapper or a subclass may set a
	 * tenant or a role on each connection, and a copy of the pool would bypass that.
	 */
	static @Nullable ReservePool of(@Nullable DataSource application) {
		if (application instanceof DelegatingDataSource proxy && PASS_THROUGH_PROXY_TYPES.contains(proxy.getClass())) {
			return of(proxy.getTargetDataSource());
		}
		if (!(application instanceof HikariDataSource pool) || pool.getClass() != HikariDataSource.class) {
			return null;
		}
		HikariConfig config = WorkerPoolFactory.copy(pool, "workhorse-reserve");
		config.setMaximumPoolSize(MAX_CONNECTIONS);
		config.setMinimumIdle(0);
		config.setIdleTimeout(IDLE_TIMEOUT.toMillis());
		ReservePool reserve = new ReservePool(pool);
		config.copyStateTo(reserve);
		return reserve;
	}

	// The application may have replaced its credentials since the start.
	@Override
	public Credentials getCredentials() {
		return this.applicationPool.getCredentials();
	}

	@Override
	public @Nullable Connection takeIfExhausted() {
		HikariPoolMXBean pool = this.applicationPool.getHikariPoolMXBean();
		if (pool == null || pool.getActiveConnections() < this.applicationPool.getMaximumPoolSize()) {
			return null;
		}
		try {
			return getConnection();
		}
		catch (SQLException ex) {
			// This reserve pool could not supply a connection. Return null, so that the
			// caller waits for the application's pool, which may soon have a free one.
			logger.debug("Could not take a connection from the reserve", ex);
			return null;
		}
	}

}
