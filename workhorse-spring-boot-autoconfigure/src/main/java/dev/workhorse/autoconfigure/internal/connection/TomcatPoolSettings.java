package dev.workhorse.autoconfigure.internal.connection;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfig;
import org.apache.tomcat.jdbc.pool.DataSourceProxy;
import org.apache.tomcat.jdbc.pool.PoolConfiguration;

import org.springframework.boot.jdbc.DataSourceUnwrapper;

/**
 * Copies the connection settings of Tomcat's JDBC pool. They are read from the pool's
 * properties, because the getters of its {@code DataSource} mask the password, even in
 * the URL.
 */
final class TomcatPoolSettings {

	private TomcatPoolSettings() {
	}

	static void copy(DataSource application, HikariConfig target) {
		DataSourceProxy pool = DataSourceUnwrapper.unwrap(application, PoolConfiguration.class, DataSourceProxy.class);
		if (pool != null) {
			PoolConfiguration settings = pool.getPoolProperties();
			target.setJdbcUrl(settings.getUrl());
			target.setPassword(settings.getPassword());
			target.setDataSourceProperties(settings.getDbProperties());
			target.setConnectionInitSql(settings.getInitSQL());
		}
	}

}
