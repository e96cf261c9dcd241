package dev.workhorse.autoconfigure.internal.connection;

import javax.sql.DataSource;

import dev.workhorse.autoconfigure.internal.properties.WorkhorseProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/**
 * Where the worker's own statements get their connections from: a small pool beside the
 * application's, so that neither can starve the other and a heartbeat is never late
 * because handlers hold every connection. It is kept in here, and is no bean, because
 * another {@code DataSource} bean would change what the rest of the application gets.
 */
public final class WorkerConnections implements SmartLifecycle, AutoCloseable {

	/** Whether HikariCP is on the class path. */
	static final boolean HIKARI = ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource",
			WorkerConnections.class.getClassLoader());

	private final DataSource shared;

	private final @Nullable WorkerDataSource pool;

	private final int minIdle;

	private volatile boolean running;

	private WorkerConnections(DataSource shared, @Nullable WorkerDataSource pool) {
		this.shared = shared;
		this.pool = pool;
		this.minIdle = (pool != null) ? pool.getMinimumIdle() : 0;
	}

	/**
	 * Derive the pool, where that is possible.
	 * @param application the application's own
	 * @param properties the size of the pool, and whether there are workers at all
	 * @return the connections
	 */
	public static WorkerConnections of(DataSource application, WorkhorseProperties.Worker properties) {
		if (!HIKARI || properties.connections() == 0) {
			return new WorkerConnections(application, null);
		}
		return new WorkerConnections(application, WorkerPoolFactory.derive(application, properties));
	}

	public DataSource dataSource() {
		return (this.pool != null) ? this.pool : this.shared;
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

	// Spring stops the beans that depend on this one first, the worker among them. The
	// lowest phase leaves their order as it is.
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
