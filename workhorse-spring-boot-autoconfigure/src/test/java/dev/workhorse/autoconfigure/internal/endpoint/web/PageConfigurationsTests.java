package dev.workhorse.autoconfigure.internal.endpoint.web;

import java.lang.reflect.Method;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class PageConfigurationsTests {

	// Spring loads every type in these signatures, even those of lambdas.
	@ParameterizedTest
	@ValueSource(classes = { ReactivePageConfiguration.class, ServletBodyConfiguration.class,
			ServletPageConfiguration.class })
	void configurationCanBeIntrospectedWithoutSpringSecurity(Class<?> configuration) {
		assertThat(configuration.getDeclaredMethods()).extracting(Method::toString)
			.isNotEmpty()
			.noneMatch((signature) -> signature.contains("org.springframework.security."));
	}

}
