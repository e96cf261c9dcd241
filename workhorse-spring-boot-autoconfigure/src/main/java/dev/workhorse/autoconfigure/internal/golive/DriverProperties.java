package dev.workhorse.autoconfigure.internal.golive;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.autoconfigure.internal.connection.WorkerConnections;
import org.apache.tomcat.jdbc.pool.DataSourceProxy;
import org.apache.tomcat.jdbc.pool.PoolConfiguration;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.ds.PGSimpleDataSource;

import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.jdbc.datasource.AbstractDriverBasedDataSource;
import org.springframework.util.ClassUtils;

/**
 * The properties with which PostgreSQL's driver connects. An open connection tells only
 * its URL, so the others are read from the pool.
 *
 * @param values the properties that could be read, which include the password
 * @param complete whether the driver can have no others
 */
record DriverProperties(Properties values, boolean complete) {

	/** The file from which the driver takes its defaults. */
	static final String DEFAULTS_FILE = "org/postgresql/driverconfig.properties";

	private static final boolean TOMCAT_POOL_PRESENT = ClassUtils
		.isPresent("org.apache.tomcat.jdbc.pool.DataSourceProxy", DriverProperties.class.getClassLoader());

	/**
	 * Read the properties.
	 * @param url the URL of an open connection of the pool
	 */
	static DriverProperties of(String url, DataSource pool) {
		Properties ofPool = findInPool(url, pool);
		Properties given = new Properties();
		// The driver's defaults count only if the pool is known not to override them.
		if (ofPool != null) {
			loadDefaults(given);
			ofPool.forEach((name, value) -> given.setProperty(name.toString(), value.toString()));
		}
		return new DriverProperties(Objects.requireNonNull(Driver.parseURL(url, given)), ofPool != null);
	}

	// As in the driver, a file that is earlier on the class path wins.
	private static void loadDefaults(Properties target) {
		try {
			List<URL> files = Collections.list(Driver.class.getClassLoader().getResources(DEFAULTS_FILE));
			Collections.reverse(files);
			for (URL file : files) {
				try (InputStream content = file.openStream()) {
					target.load(content);
				}
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Return the properties that a pool gives the driver besides the URL, or {@code null}
	 * if it does not tell them. A pool that has another URL than its connection uses a
	 * wrapping driver, which may change any property.
	 */
	private static @Nullable Properties findInPool(String url, DataSource pool) {
		Properties found = (WorkerConnections.HIKARI_PRESENT) ? Hikari.find(url, pool) : null;
		if (found == null && TOMCAT_POOL_PRESENT) {
			found = Tomcat.find(url, pool);
		}
		return (found != null) ? found : findWithoutPool(url, pool);
	}

	private static @Nullable Properties findWithoutPool(String url, DataSource dataSource) {
		// The driver's own DataSource puts all its properties into the URL.
		if (DataSourceUnwrapper.unwrap(dataSource, PGSimpleDataSource.class) != null) {
			return new Properties();
		}
		AbstractDriverBasedDataSource plain = DataSourceUnwrapper.unwrap(dataSource,
				AbstractDriverBasedDataSource.class);
		if (plain == null || !url.equals(plain.getUrl())) {
			return null;
		}
		return Objects.requireNonNullElseGet(plain.getConnectionProperties(), Properties::new);
	}

	/**
	 * Return a property, which is empty if the driver lacks it.
	 * @throws UnreadableException if the pool may set it
	 */
	Optional<String> find(String name) {
		String value = this.values.getProperty(name);
		if (value == null && !this.complete) {
			throw new UnreadableException(
					"The JDBC URL has no %s, and the pool or a wrapping driver does not tell its own properties."
						.formatted(name),
					null);
		}
		return Optional.ofNullable(value);
	}

	@Override
	public String toString() {
		return "DriverProperties" + this.values.keySet();
	}

	private static final class Hikari {

		static @Nullable Properties find(String url, DataSource dataSource) {
			HikariDataSource pool = DataSourceUnwrapper.unwrap(dataSource, HikariConfigMXBean.class,
					HikariDataSource.class);
			if (pool == null) {
				return null;
			}
			if (pool.getDataSource() != null) {
				return findWithoutPool(url, pool.getDataSource());
			}
			return (url.equals(pool.getJdbcUrl())) ? pool.getDataSourceProperties() : null;
		}

	}

	private static final class Tomcat {

		static @Nullable Properties find(String url, DataSource dataSource) {
			DataSourceProxy pool = DataSourceUnwrapper.unwrap(dataSource, PoolConfiguration.class,
					DataSourceProxy.class);
			PoolConfiguration settings = (pool != null) ? pool.getPoolProperties() : null;
			return (settings != null && url.equals(settings.getUrl())) ? settings.getDbProperties() : null;
		}

	}

}
