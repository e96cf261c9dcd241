package dev.workhorse.autoconfigure.health;

import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.runtime.Workhorse;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Registers the health indicator on Spring Boot 3.5, as
 * {@link WorkhorseHealthContributorAutoConfiguration} does on Spring Boot 4.
 */
@AutoConfiguration(after = WorkhorseAutoConfiguration.class)
@ConditionalOnClass(name = Boot3HealthIndicator.INDICATOR_CLASS_NAME)
@ConditionalOnBean(Workhorse.class)
@Conditional(Boot3HealthAutoConfiguration.IndicatorEnabled.class)
@ImportRuntimeHints(Boot3HealthIndicator.Hints.class)
@Import(AllIssues.class)
final class Boot3HealthAutoConfiguration {

	// Spring creates a FactoryBean early to learn its type, so the dependencies are
	// looked up lazily, through ObjectProvider.
	@Bean
	@ConditionalOnMissingBean(name = { "workhorseHealthIndicator", "workhorseHealthContributor" })
	Boot3HealthIndicator<?> workhorseHealthContributor(ObjectProvider<Workhorse> workhorse,
			ObjectProvider<AllIssues> issues) {
		return new Boot3HealthIndicator<>(() -> new WorkhorseHealth(workhorse.getObject(), issues.getObject()));
	}

	/**
	 * Replaces {@code @ConditionalOnEnabledHealthIndicator("workhorse")}, which is in
	 * another package in Spring Boot 3.5.
	 */
	static final class IndicatorEnabled implements Condition {

		@Override
		public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
			Environment environment = context.getEnvironment();
			return environment.getProperty("management.health.workhorse.enabled", Boolean.class,
					environment.getProperty("management.health.defaults.enabled", Boolean.class, true));
		}

	}

}
