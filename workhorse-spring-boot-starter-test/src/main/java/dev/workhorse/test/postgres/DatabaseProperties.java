package dev.workhorse.test.postgres;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import org.springframework.core.env.Environment;

/**
 * Computes the properties that switch an application from its configured database to the
 * embedded one.
 */
final class DatabaseProperties {

	private static final String DRIVER = "org.postgresql.Driver";

	private static final String DIALECT = "org.hibernate.dialect.PostgreSQLDialect";

	private static final List<String> SCRIPT_MODES = List.of("spring.sql.init.mode",
			"spring.batch.jdbc.initialize-schema", "spring.integration.jdbc.initialize-schema",
			"spring.quartz.jdbc.initialize-schema", "spring.session.jdbc.initialize-schema");

	private static final String DDL = "spring.jpa.hibernate.ddl-auto";

	private static final String NATIVE_DDL = "spring.jpa.properties.hibernate.hbm2ddl.auto";

	private final Environment configured;

	private final String url;

	private final boolean newDatabase;

	private final boolean migrated;

	private final boolean inMemory;

	/**
	 * Create the properties.
	 * @param migrated whether Flyway or Liquibase creates the application's tables
	 */
	DatabaseProperties(Environment configured, String url, boolean newDatabase, boolean migrated) {
		this.configured = configured;
		this.url = url;
		this.newDatabase = newDatabase;
		this.migrated = migrated;
		this.inMemory = value("spring.datasource.url").matches("|jdbc:(h2|hsqldb|derby):mem.*");
	}

	/**
	 * Whether the application is configured for an in-memory database or none, and so
	 * expects an empty database at each start.
	 */
	boolean replacesInMemoryDatabase() {
		return this.inMemory;
	}

	Map<String, Object> replacements() {
		Map<String, Object> properties = new LinkedHashMap<>();
		properties.put("spring.datasource.url", this.url);
		properties.put("spring.datasource.driver-class-name", DRIVER);
		properties.put("spring.datasource.username", LocalServer.USER);
		properties.put("spring.datasource.password", "");
		replaceIfSet(properties, this.url, "datasource.hikari.jdbc-url", "flyway.url", "liquibase.url");
		replaceIfSet(properties, DRIVER, "datasource.hikari.driver-class-name", "flyway.driver-class-name",
				"liquibase.driver-class-name");
		replaceIfSet(properties, "postgresql", "jpa.database");
		for (String name : List.of("spring.jpa.database-platform", "spring.jpa.properties.hibernate.dialect")) {
			if (!value(name).isEmpty() && !value(name).contains("postg")) {
				properties.put(name, DIALECT);
			}
		}
		if (this.inMemory) {
			initializeOnce(properties);
		}
		return properties;
	}

	/**
	 * Run the SQL scripts and Hibernate's schema creation only when the database is new.
	 * Spring Boot runs them at every start for an in-memory database. Here that would
	 * duplicate rows, or drop rows that stored jobs and keys refer to.
	 */
	private void initializeOnce(Map<String, Object> properties) {
		for (String mode : SCRIPT_MODES) {
			if (!value(mode).equals("never")) {
				properties.put(mode, (this.newDatabase) ? "always" : "never");
			}
		}
		String name = (value(NATIVE_DDL).isEmpty()) ? DDL : NATIVE_DDL;
		if (value(name).startsWith("create") || (value(name).isEmpty() && !this.migrated)) {
			properties.put(name, (this.newDatabase) ? "create" : "update");
		}
	}

	private void replaceIfSet(Map<String, Object> properties, String value, String... names) {
		for (String name : names) {
			if (!value("spring." + name).isEmpty()) {
				properties.put("spring." + name, value);
			}
		}
	}

	// Tolerates an unresolvable placeholder, which may name a variable that only exists
	// in production.
	private String value(String name) {
		try {
			return this.configured.getProperty(name, "").strip().toLowerCase(Locale.ROOT);
		}
		catch (IllegalArgumentException ex) {
			return "unresolved";
		}
	}

}
