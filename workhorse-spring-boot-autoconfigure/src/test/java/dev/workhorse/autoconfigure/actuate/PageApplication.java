package dev.workhorse.autoconfigure.actuate;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.testsupport.TestDatabase;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * An application that serves the page to a test's browser. Most tests get theirs from a
 * {@link PageFixture}.
 */
final class PageApplication {

	private PageApplication() {
	}

	static SpringApplicationBuilder builder(Class<?> application, TestDatabase database) {
		// Without a main class, Spring Boot would take the test runner's version for the
		// application's.
		return new SpringApplicationBuilder(application).main(application)
			.initializers(
					(context) -> context.getBeanFactory().registerSingleton("cachedPageFiles", new CachedPageFiles()))
			.properties(TestJobStore.properties(database))
			.properties("server.port=0", "spring.application.name=shop", "spring.main.banner-mode=off",
					"spring.flyway.enabled=false", "spring.liquibase.enabled=false",
					"management.endpoints.web.exposure.include=workhorse", "workhorse.worker.shutdown-grace=0s");
	}

	/**
	 * Return the address of a view, such as {@code overview} or {@code job/<id>}.
	 */
	static String address(ConfigurableApplicationContext application, String view) {
		return "http://localhost:%s/actuator/workhorse#/%s"
			.formatted(application.getEnvironment().getProperty("local.server.port"), view);
	}

}
