package dev.workhorse.test;

import java.util.Set;

import org.springframework.boot.sql.init.dependency.AbstractBeansOfTypeDatabaseInitializerDetector;

/**
 * Lets every bean that uses the database come after the {@link TestJobStores}.
 */
final class TestJobStoreDetector extends AbstractBeansOfTypeDatabaseInitializerDetector {

	@Override
	protected Set<Class<?>> getDatabaseInitializerBeanTypes() {
		return Set.of(TestJobStores.class);
	}

}
