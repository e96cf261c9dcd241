package com.example.greetings;

import java.io.IOException;
import java.time.Duration;

import dev.workhorse.Queue;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.SpringVersion;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Starts the application as in production, because a test context would get a schema of
 * its own instead of Flyway's.
 */
class ProductionTests {

	@Test
	void workerRunsAJobInTheSchemaOfTheMigration() throws IOException {
		try (EmbeddedPostgres postgres = EmbeddedPostgres.start();
				ConfigurableApplicationContext context = SpringApplication.run(GreetingsApplication.class,
						"--spring.datasource.url=" + postgres.getJdbcUrl("postgres", "postgres"))) {
			assertThat(context.getBean(Flyway.class).info().current().getDescription()).isEqualTo("workhorse");
			context.getBean(Queue.class).enqueue("greeting", "Ada");
			await().atMost(Duration.ofMinutes(1))
				.untilAsserted(() -> assertThat(context.getBean(Greetings.class).greeted()).containsExactly("Ada"));
		}
	}

	@Test
	void springKeepsItsVersion() {
		assertThat(SpringBootVersion.getVersion()).startsWith("3.5.");
		assertThat(SpringVersion.getVersion()).startsWith("6.2.");
	}

	@Test
	void liquibaseIsLeftOut() {
		assertThat(ClassUtils.isPresent("liquibase.Liquibase", null)).isFalse();
	}

}
