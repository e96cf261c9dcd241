package dev.workhorse.autoconfigure.web;

import java.util.List;

import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.internal.operations.reports.StarterWiring;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Auto-configuration for controllers of Spring MVC that take an {@code Idempotency}. It
 * needs no job store, so that controllers can be tested without one.
 */
@AutoConfiguration
@ConditionalOnClass(WebMvcConfigurer.class)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
public final class WorkhorseWebAutoConfiguration {

	WorkhorseWebAutoConfiguration() {
	}

	@Bean
	WebMvcConfigurer workhorseWebMvcConfigurer(ObjectProvider<IdempotencyProblemAdvice> problems) {
		return new WebMvcConfigurer() {

			@Override
			public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
				resolvers.add(new IdempotencyArgumentResolver());
			}

			@Override
			public void extendHandlerExceptionResolvers(List<HandlerExceptionResolver> resolvers) {
				problems.ifAvailable(
						(advice) -> IdempotencyProblemResolver.insertBeforeStandardResolver(advice, resolvers));
			}

		};
	}

	/**
	 * Lets Workhorse find the HTTP request that supplied an idempotency key.
	 */
	@Bean
	@Order(0)
	WorkhorseCustomizer workhorseKeyOriginCustomizer() {
		return (builder) -> StarterWiring.of(builder).keyOrigins(HeaderKeyOrigin::find);
	}

	@Bean
	@ConditionalOnBooleanProperty(name = "workhorse.web.problem-details", matchIfMissing = true)
	IdempotencyProblemAdvice workhorseIdempotencyProblemAdvice() {
		return new IdempotencyProblemAdvice();
	}

}
