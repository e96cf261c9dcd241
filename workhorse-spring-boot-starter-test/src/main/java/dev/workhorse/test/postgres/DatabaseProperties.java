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

	private static final List<String> SCRIPT_MODE_PROPERTIES = List.of("spring.sql.init.mode",
			"spring.batch.jdbc.initialize-schema", "spring.integration.jdbc.initialize-schema",
			"spring.quartz.jdbc.initialize-schema", "spring.session.jdbc.initialize-schema");

	private static final String DDL_AUTO_PROPERTY = "spring.jpa.hibernate.ddl-auto";

	private static final String HIBERNATE_DDL_AUTO_PROPERTY = "spring.jpa.properties.hibernate.hbm2ddl.auto";

	private final Environment environment;

	private final String url;

	private final boolean newDatabase;

	private final boolean usesMigrationTool;

	private final boolean replacesInMemoryDatabase;

	/**
	 * Create the properties.
	 * @param usesMigrationTool whether Flyway or Liquibase creates the application's
	 * tables
	 */
	DatabaseProperties(Environment environment, String url, boolean newDatabase, boolean usesMigrationTool) {
		this.environment = environment;
		this.url = url;
		this.newDatabase = newDatabase;
		this.usesMigrationTool = usesMigrationTool;
		this.replacesInMemoryDatabase = configuredValue("spring.datasource.url")
			.matches("|jdbc:(h2|hsqldb|derby):mem.*");
	}

	/**
	 * Whether the application is configured for an in-memory database or none, and so
	 * expects an empty database at each start.
	 */
	boolean replacesInMemoryDatabase() {
		return this.replacesInMemoryDatabase;
	}

	Map<String, Object> overridingProperties() {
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
			if (!configuredValue(name).isEmpty() && !configuredValue(name).contains("postg")) {
				properties.put(name, DIALECT);
			}
		}
		if (this.replacesInMemoryDatabase) {
			initializeOnlyNewDatabase(properties);
		}
		return properties;
	}

	/**
	 * Run the SQL scripts and Hibernate's schema creation only when the database is new.
	 * Spring Boot runs them at every start for an in-memory database. Here that would
	 * duplicate rows, or drop rows that stored jobs and keys refer to.
	 */
	private void initializeOnlyNewDatabase(Map<String, Object> properties) {
		for (String mode : SCRIPT_MODE_PROPERTIES) {
			if (!configuredValue(mode).equals("never")) {
				properties.put(mode, (this.newDatabase) ? "always" : "never");
			}
		}
		String name = (configuredValue(HIBERNATE_DDL_AUTO_PROPERTY).isEmpty()) ? DDL_AUTO_PROPERTY
				: HIBERNATE_DDL_AUTO_PROPERTY;
		if (configuredValue(name).startsWith("create")
				|| (configuredValue(name).isEmpty() && !this.usesMigrationTool)) {
			properties.put(name, (this.newDatabase) ? "create" : "update");
		}
	}

	private void replaceIfSet(Map<String, Object> properties, String value, String... names) {
		for (String name : names) {
			if (!configuredValue("spring." + name).isEmpty()) {
				properties.put("spring." + name, value);
			}
		}
	}

	// Tolerates an unresolvable placeholder, which may name a variable that only exists
	// in production.
	private String configuredValue(String name) {
		try {
			return this.environment.getProperty(name, "").strip().toLowerCase(Locale.ROOT);
		}
		catch (IllegalArgumentException ex) {
			return "unresolved";
		}
	}

}
