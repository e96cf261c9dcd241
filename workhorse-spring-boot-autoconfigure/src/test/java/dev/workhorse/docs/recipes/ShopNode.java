package dev.workhorse.docs.recipes;

import java.util.List;

import dev.workhorse.autoconfigure.metrics.NewLogLines;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The {@link RecipeShop} in this JVM, for tests that are about its data. It starts much
 * quicker than a {@link ShopDeployment}.
 */
final class ShopNode implements AutoCloseable {

	private final ConfigurableApplicationContext context;

	private NewLogLines logs;

	ShopNode(String jdbcUrl, String... properties) {
		this.context = new SpringApplicationBuilder(RecipeShop.class).web(WebApplicationType.NONE)
			.properties("spring.datasource.url=" + jdbcUrl, "spring.datasource.username=shop",
					"spring.datasource.password=secret", "spring.flyway.enabled=false",
					"spring.liquibase.enabled=false", "spring.main.banner-mode=off")
			.properties(properties)
			// Spring Boot removes all appenders when it sets up logging, just before
			// this.
			.initializers((empty) -> this.logs = new NewLogLines())
			.run();
	}

	List<String> linesContaining(String text) {
		return this.logs.containing(text);
	}

	@Override
	public void close() {
		this.context.close();
		this.logs.close();
	}

}
