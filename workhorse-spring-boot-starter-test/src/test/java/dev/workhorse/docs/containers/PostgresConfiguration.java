package dev.workhorse.docs.containers;

import org.testcontainers.postgresql.PostgreSQLContainer;

import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.context.annotation.Bean;

/**
 * The manual's example of Testcontainers. It is only compiled, because the build must
 * work without Docker.
 */
// tag::container[]
@TestConfiguration(proxyBeanMethods = false)
class PostgresConfiguration {

	@Bean
	@ServiceConnection
	PostgreSQLContainer postgres() {
		return new PostgreSQLContainer("postgres:18");
	}

}
// end::container[]
