package dev.workhorse.production;

import java.util.function.Supplier;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.ConcurrencyKeyResolver;
import dev.workhorse.autoconfigure.ExtrasOnRequest;
import dev.workhorse.docs.BatchTenantInterceptor;
import dev.workhorse.docs.TenantInterceptor;

import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.support.JdbcTransactionManager;

/**
 * An application with all the recipes of {@code docs/operating/database.md}: Hibernate
 * with a schema for each tenant, and read-only transactions on a standby. Its reports
 * have a second pool and manager.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ ReplicaConfiguration.class, TenantJpaConfiguration.class, BillingConfiguration.class,
		BatchTenantInterceptor.class, OrderHandlers.class, ReadOnlyHandlers.class })
public class ProductionApplication {

	@Bean(defaultCandidate = false)
	@ConfigurationProperties("app.reports")
	HikariDataSource reports() {
		return new HikariDataSource();
	}

	@Bean(defaultCandidate = false)
	JdbcTransactionManager reportsTransactionManager(@Qualifier("reports") DataSource reports) {
		return new JdbcTransactionManager(reports);
	}

	@Bean
	ConcurrencyKeyResolver currentTenant() {
		return (name, payload) -> TenantInterceptor.tenant.get();
	}

	static <T> T asTenant(String tenant, Supplier<T> request) {
		TenantInterceptor.tenant.set(tenant);
		try {
			return request.get();
		}
		finally {
			TenantInterceptor.tenant.remove();
		}
	}

	static ConfigurableApplicationContext start(String... properties) {
		return new SpringApplicationBuilder(ProductionApplication.class).web(WebApplicationType.NONE)
			.properties("spring.flyway.enabled=false", "spring.liquibase.enabled=false", "spring.main.banner-mode=off",
					"workhorse.enqueue.retry-policy=fixed:10ms", "workhorse.worker.poll-interval=100ms")
			.properties(ExtrasOnRequest.ALL)
			.properties(properties)
			.run();
	}

	public static void main(String[] properties) {
		start(properties);
	}

}
