package dev.workhorse.test.postgres;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import dev.workhorse.autoconfigure.internal.startup.StartupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.sql.init.AbstractScriptDatabaseInitializer;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Starts the embedded PostgreSQL server and points the application at it. A
 * post-processor is created before all ordinary beans and destroyed after them, so the
 * server outlives workers and pools.
 * <p>
 * This class overrides properties, because a {@code JdbcConnectionDetails} bean would
 * leave the dialect, the scripts and the migration tools on the old database.
 */
final class EmbeddedPostgresLauncher implements BeanFactoryPostProcessor, SmartInitializingSingleton, DisposableBean {

	static final String BEAN_NAME = "workhorseEmbeddedPostgres";

	static final String DIRECTORY_PROPERTY = "workhorse.test.postgres.directory";

	/**
	 * A property that is set only in test contexts, and so tells a test from a
	 * development run.
	 */
	private static final String TEST_SCHEMA_PROPERTY = "workhorse.test.schema";

	private static final Logger logger = LoggerFactory.getLogger(EmbeddedPostgresConfiguration.class);

	private final ConfigurableEnvironment environment;

	private final ListableBeanFactory beans;

	private @Nullable LocalServer server;

	EmbeddedPostgresLauncher(ConfigurableEnvironment environment, ListableBeanFactory beans) {
		this.environment = environment;
		this.beans = beans;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
		refuseOtherDatabase(beans);
		boolean flyway = !beanNamesOfType(beans, "org.flywaydb.core.Flyway").isEmpty();
		if (flyway && !ClassUtils.isPresent("org.flywaydb.database.postgresql.PostgreSQLDatabaseType",
				beans.getBeanClassLoader())) {
			throw new StartupException("Flyway cannot migrate the embedded PostgreSQL without its module for it",
					"add the dependency org.flywaydb:flyway-database-postgresql", null);
		}
		boolean migrated = flyway || !beanNamesOfType(beans, "liquibase.integration.spring.SpringLiquibase").isEmpty();
		LocalServer server = start();
		this.server = server;
		DatabaseProperties properties = new DatabaseProperties(this.environment, server.jdbcUrl(), server.isNew(),
				migrated);
		this.environment.getPropertySources()
			.addFirst(new MapPropertySource(BEAN_NAME, properties.overridingProperties()));
		logger.info("Started an embedded PostgreSQL with {} data in {}. To connect, run: {}",
				(server.isNew()) ? "new" : "the existing", server.dataDirectory(), server.psqlCommand());
		if (!server.isNew() && properties.replacesInMemoryDatabase()) {
			logger.info("SQL scripts ran only at the first start, and Hibernate drops no tables. "
					+ "To begin again, stop the application and delete {}", server.dataDirectory());
		}
	}

	// Fails if the application has another JdbcConnectionDetails bean, because Spring
	// Boot would prefer that bean to the properties of the embedded database.
	private static void refuseOtherDatabase(ConfigurableListableBeanFactory beans) {
		Stream.of("org.springframework.boot.jdbc.autoconfigure", "org.springframework.boot.autoconfigure.jdbc")
			.forEach((boot) -> {
				List<String> own = beanNamesOfType(beans, boot + ".PropertiesJdbcConnectionDetails");
				for (String name : beanNamesOfType(beans, boot + ".JdbcConnectionDetails")) {
					if (!own.contains(name)) {
						throw new StartupException(
								"The application would ignore the embedded PostgreSQL, because the bean '%s' gives it another database"
									.formatted(name),
								"remove that bean or EmbeddedPostgresConfiguration. If the bean comes from "
										+ "Docker Compose, set spring.docker.compose.enabled=false",
								null);
					}
				}
			});
	}

	private static List<String> beanNamesOfType(ConfigurableListableBeanFactory beans, String type) {
		ClassLoader loader = beans.getBeanClassLoader();
		return (ClassUtils.isPresent(type, loader))
				? List.of(beans.getBeanNamesForType(ClassUtils.resolveClassName(type, loader), true, false))
				: List.of();
	}

	private LocalServer start() {
		Path directory = Path.of(this.environment.getProperty(DIRECTORY_PROPERTY, ".embedded-postgres"))
			.toAbsolutePath();
		try {
			ServerHome home = ServerHome.open(directory);
			PostgresBinaries binaries = PostgresBinaries.unpack(home.path());
			return LocalServer.start(binaries, (this.environment.containsProperty(TEST_SCHEMA_PROPERTY))
					? home.lockForTest() : home.lockForDevelopment());
		}
		catch (IOException ex) {
			throw new StartupException("The embedded PostgreSQL did not start in %s: %s".formatted(directory, ex),
					"remove the cause, or set %s to another directory".formatted(DIRECTORY_PROPERTY), ex);
		}
	}

	/**
	 * Mark a new database as initialized, so that it is kept for the next start. This
	 * happens after the SQL scripts have run, and before workers or the web server start.
	 */
	@Override
	public void afterSingletonsInstantiated() {
		if (this.server != null) {
			// Looking up the initializers runs the SQL scripts now, even if beans are
			// initialized lazily.
			this.beans.getBeansOfType(AbstractScriptDatabaseInitializer.class);
			this.server.markDataInitialized();
		}
	}

	@Override
	public void destroy() throws IOException {
		if (this.server != null) {
			this.server.stop();
			logger.info("Stopped the embedded PostgreSQL");
		}
	}

}
