package dev.workhorse.boot3;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;

import dev.workhorse.testsupport.TestDatabase;
import liquibase.integration.spring.SpringLiquibase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.liquibase.LiquibaseAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring Boot 3.5 runs its own Liquibase only for an application that uses Liquibase.
 */
class LiquibaseIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestDatabase.create("empty", (dataSource) -> {
	});

	private final ApplicationContextRunner application = new ApplicationContextRunner()
		.withUserConfiguration(Migrations.class)
		.withPropertyValues("spring.datasource.url=" + database.jdbcUrl());

	@Test
	void applicationWithoutAChangelogStarts() {
		this.application.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(SpringLiquibase.class));
	}

	@Test
	void defaultChangelogRuns(@TempDir Path resources) throws IOException {
		Files.writeString(
				Files.createDirectories(resources.resolve("db/changelog")).resolve("db.changelog-master.yaml"),
				"databaseChangeLog: [ include: { file: shop-changelog.sql } ]");
		try (URLClassLoader loader = new URLClassLoader(new URL[] { resources.toUri().toURL() },
				getClass().getClassLoader())) {
			this.application.withClassLoader(loader).run((context) -> assertThat(context).hasNotFailed());
		}
		assertThat(
				new JdbcTemplate(database.dataSource()).queryForList("select id from databasechangelog", String.class))
			.containsExactly("1");
	}

	@Test
	void missingChangelogStillFailsAnApplicationThatConfiguresLiquibase() {
		this.application.withPropertyValues("spring.liquibase.contexts=production")
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("db.changelog-master.yaml"));
	}

	@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, LiquibaseAutoConfiguration.class })
	static class Migrations {

	}

}
