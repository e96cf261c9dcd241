package dev.workhorse.boot3;

import dev.workhorse.boot3.shop.Shop;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store.CloseableResource;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.support.TypeBasedParameterResolver;

import org.springframework.context.ConfigurableApplicationContext;

/**
 * The {@link Shop} in this JVM, with a Liquibase changelog of its own. It starts as in
 * production, and once for all test classes.
 */
record RunningShop(TestDatabase database, ConfigurableApplicationContext context) implements CloseableResource {

	private static RunningShop start() {
		TestDatabase database = TestDatabase.create("empty", (dataSource) -> {
		});
		return new RunningShop(database, Shop.start("--spring.datasource.url=" + database.jdbcUrl(),
				"--spring.liquibase.change-log=classpath:shop-changelog.sql", "--workhorse.metrics.interval=1s"));
	}

	@Override
	public void close() {
		this.context.close();
		this.database.close();
	}

	static final class Resolver extends TypeBasedParameterResolver<RunningShop> {

		@Override
		public RunningShop resolveParameter(ParameterContext parameter, ExtensionContext test) {
			return test.getRoot()
				.getStore(Namespace.GLOBAL)
				.getOrComputeIfAbsent(RunningShop.class, (key) -> start(), RunningShop.class);
		}

	}

}
