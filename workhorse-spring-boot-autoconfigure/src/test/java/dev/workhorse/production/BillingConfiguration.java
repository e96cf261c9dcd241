package dev.workhorse.production;

import javax.sql.DataSource;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;

/**
 * A module that has a manager of its own, but shares the pool of the jobs.
 */
@Configuration(proxyBeanMethods = false)
class BillingConfiguration {

	// tag::beans[]
	@Bean(defaultCandidate = false)
	JdbcTransactionManager billingTransactionManager(DataSource dataSource) {
		return new JdbcTransactionManager(dataSource);
	}

	@Bean(defaultCandidate = false)
	JdbcTemplate billingJdbc(DataSource dataSource) {
		return new JdbcTemplate(dataSource);
	}
	// end::beans[]

}
