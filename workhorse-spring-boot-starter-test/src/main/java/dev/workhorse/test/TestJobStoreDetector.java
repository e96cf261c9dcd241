package dev.workhorse.test;

import java.util.Set;

import org.springframework.boot.sql.init.dependency.AbstractBeansOfTypeDatabaseInitializerDetector;
import org.springframework.core.env.Environment;

/**
 * Tells Spring Boot that {@link TestJobStores} initializes the database, so that every
 * bean that uses the database is created after it.
 */
final class TestJobStoreDetector extends AbstractBeansOfTypeDatabaseInitializerDetector {

	private final Environment environment;

	TestJobStoreDetector(Environment environment) {
		this.environment = environment;
	}

	@Override
	protected Set<Class<?>> getDatabaseInitializerBeanTypes() {
		return Set.of(TestJobStores.class);
	}

	/**
	 * Order this detector after JPA's, which has the order 0, if
	 * {@code spring.jpa.defer-datasource-initialization} is set. Spring Boot then makes
	 * every initializer wait for JPA, so ordering the test's job store before JPA would
	 * create a dependency cycle.
	 */
	@Override
	public int getOrder() {
		return (this.environment.getProperty("spring.jpa.defer-datasource-initialization", Boolean.class, false)) ? 1
				: 0;
	}

}
