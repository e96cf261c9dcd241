package dev.workhorse.test.postgres;

import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

class DatabasePropertiesTests {

	private static final String URL = "jdbc:postgresql://127.0.0.1:1/postgres";

	private static final String DDL = "spring.jpa.hibernate.ddl-auto";

	private static final String SCRIPTS = "spring.sql.init.mode";

	@ParameterizedTest
	@CsvSource({ "'', false, create, update", "'', true, , ", "create-drop, false, create, update",
			"create, true, create, update", "none, false, , ", "validate, false, , ", "update, false, , " })
	void hibernateDropsTablesOnlyInANewDatabase(String configured, boolean migrated, String first, String later) {
		assertThat(replacements(true, migrated, DDL + "=" + configured).get(DDL)).isEqualTo(first);
		assertThat(replacements(false, migrated, DDL + "=" + configured).get(DDL)).isEqualTo(later);
	}

	@Test
	void hibernatesOwnPropertyDropsNoTablesEither() {
		String name = "spring.jpa.properties.hibernate.hbm2ddl.auto";
		assertThat(replacements(false, false, name + "=create-drop")).containsEntry(name, "update");
	}

	@ParameterizedTest
	@CsvSource({ "'', always, never", "embedded, always, never", "ALWAYS, always, never", "never, , " })
	void scriptsForAnInMemoryDatabaseRunOnce(String configured, String first, String later) {
		assertThat(replacements(true, false, SCRIPTS + "=" + configured).get(SCRIPTS)).isEqualTo(first);
		assertThat(replacements(false, false, SCRIPTS + "=" + configured).get(SCRIPTS)).isEqualTo(later);
	}

	@ParameterizedTest
	@ValueSource(strings = { "batch", "integration", "quartz", "session" })
	void tablesOfOtherSpringProjectsAreCreatedOnce(String project) {
		String name = "spring." + project + ".jdbc.initialize-schema";
		assertThat(replacements(true, false)).containsEntry(name, "always");
		assertThat(replacements(false, false)).containsEntry(name, "never");
	}

	@ParameterizedTest
	@ValueSource(strings = { "jdbc:h2:file:./shop", "jdbc:postgresql://localhost/shop", "${ONLY_IN_PRODUCTION}" })
	void settingsForADatabaseThatKeepsItsDataStay(String url) {
		assertThat(replacements(false, false, "spring.datasource.url=" + url, SCRIPTS + "=always", DDL + "=create"))
			.containsEntry("spring.datasource.url", URL)
			.doesNotContainKeys(SCRIPTS, DDL);
	}

	@ParameterizedTest
	@CsvSource({ "flyway.url, " + URL, "liquibase.url, " + URL, "datasource.hikari.jdbc-url, " + URL,
			"flyway.driver-class-name, org.postgresql.Driver", "jpa.database, postgresql",
			"jpa.properties.hibernate.dialect, org.hibernate.dialect.PostgreSQLDialect" })
	void otherSettingsAreReplacedOnlyIfTheyAreSet(String name, String replacement) {
		assertThat(replacements(true, false, "spring." + name + "=h2")).containsEntry("spring." + name, replacement);
		assertThat(replacements(true, false)).doesNotContainKey("spring." + name);
	}

	@Test
	void ownDialectForPostgresStays() {
		assertThat(replacements(true, false, "spring.jpa.database-platform=shop.ShopPostgresDialect"))
			.doesNotContainKey("spring.jpa.database-platform");
	}

	private static Map<String, Object> replacements(boolean newDatabase, boolean migrated, String... properties) {
		MockEnvironment environment = new MockEnvironment();
		TestPropertyValues.of(properties).applyTo(environment);
		return new DatabaseProperties(environment, URL, newDatabase, migrated).overridingProperties();
	}

}
