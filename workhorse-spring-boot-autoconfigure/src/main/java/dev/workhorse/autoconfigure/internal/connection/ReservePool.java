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
 * A small copy of the application's pool, which connects only while that pool is
 * exhausted. The worker's pool cannot serve as the reserve: a slow search would delay
 * heartbeats and results, and its planner settings do not suit searches.
 */
final class ReservePool extends HikariDataSource implements ConnectionReserve {

	private static final Logger logger = LoggerFactory.getLogger(ReservePool.class);

	/** With two connections, one slow search delays no abort. */
	private static final int SIZE = 2;

	/** The shortest that HikariCP allows. */
	private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(10);

	private static final Set<Class<?>> NEUTRAL_PROXIES = Set.of(LazyConnectionDataSourceProxy.class,
			TransactionAwareDataSourceProxy.class);

	private final HikariDataSource application;

	private ReservePool(HikariDataSource application) {
		this.application = application;
	}

	/**
	 * Create the reserve, unless the {@code DataSource} is more than a plain pool. A
	 * wrapper or a subclass may set a tenant or a role on each connection, and a copy of
	 * the pool would bypass that.
	 */
	static @Nullable ReservePool of(@Nullable DataSource application) {
		if (application instanceof DelegatingDataSource proxy && NEUTRAL_PROXIES.contains(proxy.getClass())) {
			return of(proxy.getTargetDataSource());
		}
		if (!(application instanceof HikariDataSource pool) || pool.getClass() != HikariDataSource.class) {
			return null;
		}
		HikariConfig config = WorkerPoolFactory.copy(pool, "workhorse-reserve");
		config.setMaximumPoolSize(SIZE);
		config.setMinimumIdle(0);
		config.setIdleTimeout(IDLE_TIMEOUT.toMillis());
		ReservePool reserve = new ReservePool(pool);
		config.copyStateTo(reserve);
		return reserve;
	}

	// The application may have replaced its credentials since the start.
	@Override
	public Credentials getCredentials() {
		return this.application.getCredentials();
	}

	@Override
	public @Nullable Connection takeIfExhausted() {
		HikariPoolMXBean pool = this.application.getHikariPoolMXBean();
		if (pool == null || pool.getActiveConnections() < this.application.getMaximumPoolSize()) {
			return null;
		}
		try {
			return getConnection();
		}
		catch (SQLException ex) {
			// The application's pool may be merely busy, so the caller waits for it.
			logger.debug("Could not take a connection from the reserve", ex);
			return null;
		}
	}

}
