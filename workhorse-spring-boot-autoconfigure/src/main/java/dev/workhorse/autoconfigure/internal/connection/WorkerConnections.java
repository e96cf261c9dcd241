package dev.workhorse.autoconfigure.internal.connection;

import javax.sql.DataSource;

import dev.workhorse.autoconfigure.internal.properties.WorkhorseProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/**
 * Provides the connections for the worker's own statements: a small pool that is separate
 * from the application's. Neither pool can then starve the other, and a heartbeat is
 * never late because handlers hold every connection. The pool is wrapped by this class
 * instead of being a bean, because a second {@code DataSource} bean would change which
 * one is injected into the rest of the application.
 */
public final class WorkerConnections implements SmartLifecycle, AutoCloseable {

	/** Whether HikariCP is on the class path. */
	public static final boolean HIKARI_PRESENT = ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource",
			WorkerConnections.class.getClassLoader());

	private final DataSource applicationDataSource;

	private final @Nullable StoppablePool pool;

	private final int minIdle;

	private volatile boolean running;

	private WorkerConnections(DataSource shared, @Nullable StoppablePool pool) {
		this.applicationDataSource = shared;
		this.pool = pool;
		this.minIdle = (pool != null) ? pool.getMinimumIdle() : 0;
	}

	/**
	 * Create the worker's pool from the settings of the application's {@code DataSource}.
	 * If that is disabled or not possible, use the application's {@code DataSource}
	 * itself.
	 * @param application the application's {@code DataSource}
	 * @param properties the size of the pool, and whether there are workers at all
	 * @return the connections
	 */
	public static WorkerConnections of(DataSource application, WorkhorseProperties.Worker properties) {
		if (!HIKARI_PRESENT || properties.connections() == 0) {
			return new WorkerConnections(application, null);
		}
		return new WorkerConnections(application, WorkerPoolFactory.derive(application, properties));
	}

	public DataSource dataSource() {
		return (this.pool != null) ? this.pool : this.applicationDataSource;
	}

	@Override
	public void start() {
		if (this.pool != null) {
			this.pool.setMinimumIdle(this.minIdle);
		}
		this.running = true;
	}

	/**
	 * Close the connections but keep the pool, because the context may start again.
	 */
	@Override
	public void stop() {
		this.running = false;
		if (this.pool != null) {
			this.pool.setMinimumIdle(0);
			this.pool.disconnect();
		}
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	// Spring stops the beans that depend on this one first, including the worker. This
	// bean therefore uses the lowest phase, which stops last. A higher phase would force
	// those beans to stop earlier than their own phases specify.
	@Override
	public int getPhase() {
		return Integer.MIN_VALUE;
	}

	@Override
	public void close() {
		if (this.pool != null) {
			this.pool.close();
		}
	}

}
