package dev.workhorse.test;

import java.util.Map;

import dev.workhorse.testsupport.TestDatabase;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The database that the tests of this module share, as those of an application do.
 */
public final class BuildDatabase implements EnvironmentPostProcessor {

	static final TestDatabase DATABASE = TestDatabase.create("shop",
			(dataSource) -> new JdbcTemplate(dataSource).execute("""
					create table invoice (
					  id bigint primary key,
					  amount numeric not null,
					  paid boolean not null default false,
					  reminders integer not null default 0
					);
					create table note (text text not null);
					create table trail (
					  id serial primary key,
					  text text not null,
					  parent integer references trail deferrable initially deferred
					);
					create table bill (id bigint primary key, customer text not null, paid boolean not null)
					"""));

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		environment.getPropertySources()
			.addLast(new MapPropertySource("build",
					Map.of("spring.datasource.url", DATABASE.jdbcUrl(), "spring.datasource.hikari.maximum-pool-size",
							"4", "spring.flyway.enabled", "false", "spring.main.banner-mode", "off")));
	}

}
