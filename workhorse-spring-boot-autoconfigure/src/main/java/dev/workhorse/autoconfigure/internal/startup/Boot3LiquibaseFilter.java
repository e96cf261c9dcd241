package dev.workhorse.autoconfigure.internal.startup;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.EnvironmentAware;
import org.springframework.context.ResourceLoaderAware;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.core.io.ResourceLoader;

/**
 * Spring Boot 3 runs Liquibase whenever it is on the class path, and fails if there is no
 * changelog. Since Workhorse puts Liquibase on the class path, this filter skips that
 * auto-configuration unless the application has the default changelog or a
 * {@code spring.liquibase} property.
 */
final class Boot3LiquibaseFilter implements AutoConfigurationImportFilter, EnvironmentAware, ResourceLoaderAware {

	private static final String AUTO_CONFIGURATION = "org.springframework.boot.autoconfigure.liquibase.LiquibaseAutoConfiguration";

	private static final String DEFAULT_CHANGELOG = "classpath:/db/changelog/db.changelog-master.yaml";

	private Environment environment = new StandardEnvironment();

	private ResourceLoader resourceLoader = new DefaultResourceLoader();

	@Override
	public void setEnvironment(Environment environment) {
		this.environment = environment;
	}

	@Override
	public void setResourceLoader(ResourceLoader resourceLoader) {
		this.resourceLoader = resourceLoader;
	}

	@Override
	public boolean[] match(@Nullable String[] candidates, AutoConfigurationMetadata metadata) {
		boolean[] matches = new boolean[candidates.length];
		for (int i = 0; i < candidates.length; i++) {
			matches[i] = !AUTO_CONFIGURATION.equals(candidates[i]) || applicationUsesLiquibase();
		}
		return matches;
	}

	private boolean applicationUsesLiquibase() {
		return this.resourceLoader.getResource(DEFAULT_CHANGELOG).exists() || Binder.get(this.environment)
			.bind("spring.liquibase", Bindable.mapOf(String.class, Object.class))
			.isBound();
	}

}
