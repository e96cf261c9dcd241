package dev.workhorse.autoconfigure.internal.connection;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;
import dev.workhorse.internal.loop.HandlerInterrupts;
import dev.workhorse.internal.loop.SharedThreads;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;
import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/**
 * Frees virtual threads that are stuck in HikariCP 7.1. In that version, a thread that
 * returns a connection to the pool parks until a waiting thread has taken the connection.
 * An interrupted thread cannot park, and spins on its carrier thread instead. Once that
 * happens on all carriers, no virtual thread runs again. Evicting the connection ends the
 * spin. CPU-bound handlers cause the same symptoms, so the watchdog acts only after
 * Workhorse has interrupted a handler.
 * <p>
 * Platform threads would avoid this for handlers, but an interrupt does not end their
 * reads from a socket, and a node could not afford as many of them.
 * <p>
 * Spring Boot 4.2 brings HikariCP 7.1. Only pools that are beans or belong to a job store
 * are watched. Any other pool needs HikariCP 7.0.2, or platform threads.
 */
public final class PoolWatchdog implements BeanPostProcessor, InitializingBean, DisposableBean {

	private static final Logger logger = LoggerFactory.getLogger(PoolWatchdog.class);

	/**
	 * Whether virtual threads could get stuck in a pool: that takes Java 21 or later, and
	 * an affected version of HikariCP.
	 */
	private static final boolean HIKARI_BUG_POSSIBLE = WorkerConnections.HIKARI_PRESENT
			&& Runtime.version().feature() >= 21 && isAffectedHikariVersion(hikariVersion());

	private static final long CHECK_INTERVAL_MILLIS = 100;

	/**
	 * How many checks in a row must find the pool stuck. Checking several times gives a
	 * thread that is merely slow the time to take its connection.
	 */
	private static final int CHECKS_BEFORE_EVICTION = 3;

	/**
	 * The watched pools. The references are weak, because the pools of job stores and of
	 * refresh-scoped beans can be discarded at run time.
	 */
	private final Set<HikariDataSource> pools = Collections
		.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	private final Thread thread = SharedThreads.newThread("pool-watchdog", this::run);

	private final HandlerInterrupts interrupts;

	public PoolWatchdog() {
		this(HandlerInterrupts.SHARED);
	}

	PoolWatchdog(HandlerInterrupts interrupts) {
		this.interrupts = interrupts;
	}

	// Treat an unknown version as affected: a shaded jar may lack HikariCP's version
	// file.
	static boolean isAffectedHikariVersion(@Nullable String version) {
		return version == null || version.startsWith("7.1.");
	}

	static @Nullable String hikariVersion() {
		try {
			return PropertiesLoaderUtils
				.loadProperties(new ClassPathResource("META-INF/maven/com.zaxxer/HikariCP/pom.properties",
						PoolWatchdog.class.getClassLoader()))
				.getProperty("version");
		}
		catch (IOException ex) {
			return null;
		}
	}

	@Override
	public void afterPropertiesSet() {
		if (HIKARI_BUG_POSSIBLE) {
			this.thread.start();
		}
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		// Skip scoped proxies. Their target is passed to this method when it is created.
		if (bean instanceof DataSource dataSource && !(bean instanceof ScopedObject)) {
			watch(dataSource);
		}
		return bean;
	}

	/**
	 * Watch the pools behind a data source.
	 */
	public void watch(@Nullable DataSource dataSource) {
		if (!HIKARI_BUG_POSSIBLE || dataSource == null) {
			return;
		}
		try {
			if (dataSource instanceof DelegatingDataSource proxy) {
				watch(proxy.getTargetDataSource());
			}
			else if (dataSource instanceof AbstractRoutingDataSource routing) {
				watch(routing.getResolvedDefaultDataSource());
				routing.getResolvedDataSources().values().forEach(this::watch);
			}
			else if (dataSource.isWrapperFor(HikariDataSource.class)) {
				this.pools.add(dataSource.unwrap(HikariDataSource.class));
			}
		}
		catch (SQLException | RuntimeException ex) {
			logger.debug("Could not find the pools behind {}", dataSource.getClass(), ex);
		}
	}

	private void run() {
		try {
			while (true) {
				try {
					Thread.sleep(CHECK_INTERVAL_MILLIS);
					evictFromStuckPools();
				}
				catch (RuntimeException | Error ex) {
					// Ignore the failure, because the next check follows shortly. Logging
					// could fail as well if the heap is full.
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	void evictFromStuckPools() throws InterruptedException {
		if (!this.interrupts.hasRecentInterrupt()) {
			return;
		}
		for (HikariDataSource pool : List.copyOf(this.pools)) {
			new WatchedPool(pool).evictIfStuck();
		}
	}

	@Override
	public void destroy() {
		this.thread.interrupt();
	}

	/**
	 * Wraps one HikariCP pool. HikariCP is optional, so its types must not appear in the
	 * method signatures of the enclosing bean.
	 */
	private record WatchedPool(HikariDataSource source) {

		void evictIfStuck() throws InterruptedException {
			if (!isHandingOver() || mayBeInMemoryDatabase()) {
				return;
			}
			Executor virtualThreads = new VirtualThreadTaskExecutor();
			CountDownLatch ran = new CountDownLatch(1);
			virtualThreads.execute(ran::countDown);
			for (int i = 0; i < CHECKS_BEFORE_EVICTION; i++) {
				if (ran.await(CHECK_INTERVAL_MILLIS, TimeUnit.MILLISECONDS) || !isHandingOver()) {
					return;
				}
			}
			this.source.getHikariPoolMXBean().softEvictConnections();
			// Log on another thread, because a stuck thread may hold the logger's lock.
			virtualThreads.execute(() -> logger.info(
					"Replacing the connections of pool '{}', because virtual threads were stuck in it",
					this.source.getPoolName()));
		}

		// An in-memory database is lost when its last connection closes, so its
		// connections must not be evicted.
		private boolean mayBeInMemoryDatabase() {
			String url = String.valueOf(this.source.getJdbcUrl());
			return !url.startsWith("jdbc:postgresql:")
					&& (this.source.getMaxLifetime() == 0 || url.contains(":mem:") || url.contains(":memory:"));
		}

		private boolean isHandingOver() {
			HikariPoolMXBean pool = this.source.getHikariPoolMXBean();
			return pool != null && pool.getThreadsAwaitingConnection() > 0 && pool.getIdleConnections() > 0;
		}

	}

}
