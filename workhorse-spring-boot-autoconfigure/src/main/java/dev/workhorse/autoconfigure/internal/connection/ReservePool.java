package dev.workhorse.autoconfigure.internal.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import com.zaxxer.hikari.util.Credentials;
import dev.workhorse.internal.loop.SharedThreads;
import dev.workhorse.internal.transaction.ConnectionReserve;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/**
 * A small copy of the application's pool, which supplies connections for operator
 * requests, such as job searches, only while that pool stays exhausted. A pool that is
 * merely busy gets no further connections, because the database may have no room for
 * them. The worker's pool cannot serve this purpose: a slow search would delay heartbeats
 * and the storing of job results, and its planner settings do not suit searches.
 */
final class ReservePool extends HikariDataSource {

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

	/**
	 * How long the application's pool must fail to supply a connection before the reserve
	 * is used.
	 */
	private static final Duration PATIENCE = Duration.ofSeconds(1);

	private static final Set<Class<?>> PASS_THROUGH_PROXY_TYPES = Set.of(LazyConnectionDataSourceProxy.class,
			TransactionAwareDataSourceProxy.class);

	private final HikariDataSource applicationPool;

	private final Duration patience;

	private @Nullable PoolCheck latestCheck;

	private ReservePool(HikariDataSource application, Duration patience) {
		this.applicationPool = application;
		this.patience = patience;
	}

	/**
	 * Create a small spare copy of the application's pool, or return {@code null} if the
	 * {@code DataSource} is not a plain HikariCP pool. A wrapper or a subclass may set a
	 * tenant or a role on each connection, and a copy of the pool would bypass that.
	 */
	static @Nullable ReservePool of(@Nullable DataSource application) {
		return of(application, PATIENCE);
	}

	static @Nullable ReservePool of(@Nullable DataSource application, Duration patience) {
		if (application instanceof DelegatingDataSource proxy && PASS_THROUGH_PROXY_TYPES.contains(proxy.getClass())) {
			return of(proxy.getTargetDataSource(), patience);
		}
		if (!(application instanceof HikariDataSource pool) || pool.getClass() != HikariDataSource.class) {
			return null;
		}
		HikariConfig config = WorkerPoolFactory.copy(pool, "workhorse-reserve");
		config.setMaximumPoolSize(MAX_CONNECTIONS);
		config.setMinimumIdle(0);
		config.setIdleTimeout(IDLE_TIMEOUT.toMillis());
		ReservePool reserve = new ReservePool(pool, patience);
		config.copyStateTo(reserve);
		ConcurrentLogins.installIn(reserve);
		return reserve;
	}

	// The application may have replaced its credentials since the start.
	@Override
	public Credentials getCredentials() {
		return this.applicationPool.getCredentials();
	}

	/**
	 * Take a connection as {@link ConnectionReserve#takeIfExhausted()} describes.
	 */
	@Nullable Connection takeIfExhausted() {
		if (!isApplicationPoolFull() || !runningCheck().outlastsItsDeadline()) {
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

	private boolean isApplicationPoolFull() {
		HikariPoolMXBean pool = this.applicationPool.getHikariPoolMXBean();
		return pool != null && pool.getActiveConnections() >= this.applicationPool.getMaximumPoolSize();
	}

	// All callers share one check, so only the first of them wait for its deadline.
	private synchronized PoolCheck runningCheck() {
		if (this.latestCheck == null || !this.latestCheck.thread().isAlive()) {
			this.latestCheck = new PoolCheck(SharedThreads.newThread("pool-check", this::awaitFreeConnection),
					System.nanoTime() + this.patience.toNanos());
			this.latestCheck.thread().start();
		}
		return this.latestCheck;
	}

	// A busy pool is full at every look, too, because it hands each returned connection
	// straight to a waiting thread. Only waiting in line shows whether the line moves.
	private void awaitFreeConnection() {
		while (isApplicationPoolFull()) {
			try {
				this.applicationPool.getConnection().close();
				return;
			}
			catch (SQLTransientConnectionException ex) {
				// The pool's own timeout has passed, so wait in line again.
			}
			catch (SQLException ex) {
				logger.debug("Stopped waiting for the application's pool", ex);
				return;
			}
		}
	}

	@Override
	public void close() {
		synchronized (this) {
			if (this.latestCheck != null) {
				this.latestCheck.thread().interrupt();
			}
		}
		super.close();
	}

	/**
	 * A check whether the application's pool still supplies connections.
	 *
	 * @param thread runs until the pool has supplied a connection
	 * @param deadline when the pool counts as exhausted, in {@link System#nanoTime()}
	 */
	private record PoolCheck(Thread thread, long deadline) {

		boolean outlastsItsDeadline() {
			try {
				TimeUnit.NANOSECONDS.timedJoin(this.thread, this.deadline - System.nanoTime());
				return this.thread.isAlive();
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				return false;
			}
		}

	}

}
