package dev.workhorse.production;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

@Configuration(proxyBeanMethods = false)
public class ReplicaConfiguration {

	// tag::beans[]
	@Bean(defaultCandidate = false)
	@ConfigurationProperties("app.primary")
	HikariDataSource primary() {
		return new HikariDataSource();
	}

	@Bean(defaultCandidate = false)
	@ConfigurationProperties("app.replica")
	HikariDataSource replica() {
		return new HikariDataSource();
	}

	@Bean
	DataSource dataSource(@Qualifier("primary") DataSource primary, @Qualifier("replica") DataSource replica) {
		LazyConnectionDataSourceProxy routing = new LazyConnectionDataSourceProxy(primary);
		routing.setReadOnlyDataSource(replica);
		return routing;
	}
	// end::beans[]

}
