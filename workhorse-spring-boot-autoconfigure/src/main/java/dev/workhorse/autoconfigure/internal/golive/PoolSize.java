package dev.workhorse.autoconfigure.internal.golive;

import java.util.Map;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.autoconfigure.internal.connection.WorkerConnections;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;

/**
 * The size of a connection pool.
 *
 * @param max how many connections it opens at most
 * @param property the property that sets this in Spring Boot's pool of that kind, if it
 * is known
 */
record PoolSize(int max, @Nullable String property) {

	private static final Map<String, String> PROPERTY_BY_METADATA_CLASS = Map.of("TomcatDataSourcePoolMetadata",
			"spring.datasource.tomcat.max-active", "CommonsDbcp2DataSourcePoolMetadata",
			"spring.datasource.dbcp2.max-total");

	/**
	 * Read the size without connecting.
	 * @throws UnreadableException if the pool tells none
	 */
	static PoolSize of(DataSource pool, Application application) {
		// Spring Boot's providers are absent if its DataSourceAutoConfiguration is
		// excluded.
		PoolSize hikari = (WorkerConnections.HIKARI_PRESENT) ? Hikari.find(pool) : null;
		if (hikari != null) {
			return hikari;
		}
		for (DataSourcePoolMetadataProvider provider : application.beans(DataSourcePoolMetadataProvider.class)) {
			DataSourcePoolMetadata metadata = provider.getDataSourcePoolMetadata(pool);
			Integer max = (metadata != null) ? metadata.getMax() : null;
			if (metadata != null && max != null && max > 0) {
				return new PoolSize(max, PROPERTY_BY_METADATA_CLASS.get(metadata.getClass().getSimpleName()));
			}
		}
		throw new UnreadableException("The DataSource tells no maximum number of connections.", null);
	}

	private static final class Hikari {

		/** HikariCP applies its default only when the pool starts. */
		private static final int DEFAULT_SIZE = 10;

		static @Nullable PoolSize find(DataSource dataSource) {
			HikariDataSource pool = DataSourceUnwrapper.unwrap(dataSource, HikariConfigMXBean.class,
					HikariDataSource.class);
			if (pool == null) {
				return null;
			}
			return new PoolSize((pool.getMaximumPoolSize() > 0) ? pool.getMaximumPoolSize() : DEFAULT_SIZE,
					"spring.datasource.hikari.maximum-pool-size");
		}

	}

}
