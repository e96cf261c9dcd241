package dev.workhorse.autoconfigure.actuate;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseAutoConfiguration;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.AbstractApplicationContextRunner;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.reactive.EnableWebFluxSecurity;
import org.springframework.security.core.userdetails.MapReactiveUserDetailsService;
import org.springframework.security.core.userdetails.User;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class UnprotectedEndpointWarningIntegrationTests {

	private static final String WARNING = "exposed over HTTP without Spring Security";

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@Test
	void endpointWithoutALoginIsNamedOnceWithTheCure(CapturedOutput output) {
		start(new WebApplicationContextRunner());
		assertThat(output.getAll().lines()).filteredOn((line) -> line.contains(WARNING))
			.singleElement()
			.asString()
			.contains("WARN", "management.server.port", "management.endpoint.workhorse.access=none");
	}

	@Test
	void reactiveApplicationIsWarnedToo(CapturedOutput output) {
		start(new ReactiveWebApplicationContextRunner());
		assertThat(output).containsOnlyOnce(WARNING);
	}

	@ParameterizedTest
	@ValueSource(strings = { "management.server.port=9001", "management.server.port=-1",
			"management.endpoint.workhorse.access=read-only", "management.endpoint.workhorse.access=none",
			"management.endpoint.workhorse.enabled=true", "management.endpoints.web.exposure.exclude=workhorse" })
	void choiceOfTheApplicationIsRespected(String property, CapturedOutput output) {
		start(new WebApplicationContextRunner().withPropertyValues(property));
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void applicationWithSpringSecurityOrWithoutAWebServerIsNotWarned(CapturedOutput output) {
		start(new WebApplicationContextRunner().withUserConfiguration(ServletSecurity.class));
		start(new ReactiveWebApplicationContextRunner().withUserConfiguration(ReactiveSecurity.class));
		start(new ApplicationContextRunner());
		assertThat(output).doesNotContain(WARNING);
	}

	private static void start(AbstractApplicationContextRunner<?, ?, ?> application) {
		application
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, EndpointAutoConfiguration.class,
					WorkhorseAutoConfiguration.class, WorkhorseEndpointAutoConfiguration.class))
			.withInitializer(
					(context) -> context.getEnvironment().setConversionService(new ApplicationConversionService()))
			.withPropertyValues(TestJobStore.properties(database))
			.withPropertyValues("workhorse.worker.enabled=false", "management.endpoints.web.exposure.include=*")
			.run((context) -> assertThat(context.getStartupFailure()).isNull());
	}

	@EnableWebSecurity
	static class ServletSecurity {

	}

	@EnableWebFluxSecurity
	static class ReactiveSecurity {

		@Bean
		MapReactiveUserDetailsService users() {
			return new MapReactiveUserDetailsService(User.withUsername("ada").password("{noop}x").build());
		}

	}

}
