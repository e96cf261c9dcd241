package dev.workhorse.autoconfigure.internal.connection;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.runtime.WorkerStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.jdbc.DataSourceUnwrapper;

/**
 * Compares how many handlers run at once with the pool that they share.
 */
public final class HandlerConnections {

	private static final Logger logger = LoggerFactory.getLogger(HandlerConnections.class);

	private HandlerConnections() {
	}

	public static void check(WorkerStatus worker, DataSource dataSource) {
		HikariDataSource pool = DataSourceUnwrapper.unwrap(dataSource, HikariConfigMXBean.class,
				HikariDataSource.class);
		if (pool != null && worker.enabled() && !worker.types().isEmpty()
				&& worker.slots() > pool.getMaximumPoolSize()) {
			logger.warn(
					"This node runs up to {} jobs at once, but the connection pool that their handlers share has {} "
							+ "connections; handlers that use the database will wait for one and may fail. Set "
							+ "spring.datasource.hikari.maximum-pool-size to {} or more, or lower "
							+ "workhorse.worker.queues.<queue>.concurrency",
					worker.slots(), pool.getMaximumPoolSize(), worker.slots());
		}
	}

}
