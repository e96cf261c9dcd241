package dev.workhorse.autoconfigure.actuate;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application wraps {@link Jobs} in a bean that has only the methods of 0.7.0.
 */
@Tag(Kind.COMPATIBILITY)
class OwnJobsBeanIntegrationTests {

	private static final HttpClient http = HttpClient.newHttpClient();

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private static ConfigurableApplicationContext application;

	@BeforeAll
	static void start() {
		application = new SpringApplicationBuilder(Application.class).properties(TestJobStore.properties(database))
			.properties("server.port=0", "spring.main.banner-mode=off", "spring.flyway.enabled=false",
					"spring.liquibase.enabled=false", "workhorse.worker.enabled=false",
					"management.endpoints.web.exposure.include=workhorse",
					"management.endpoint.workhorse.anonymous-access=accept")
			.run();
	}

	@AfterAll
	static void stop() {
		application.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "/part-pauses", "/queue-usage", "/key-queues" })
	void viewsOfThePageLoad(String path) throws Exception {
		URI uri = URI.create("http://localhost:%s/actuator/workhorse%s"
			.formatted(application.getEnvironment().getProperty("local.server.port"), path));
		HttpResponse<String> response = http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
		assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		Jobs jobs(Workhorse workhorse) {
			InvocationHandler wrapper = (proxy, method, arguments) -> (method.getName().equals("partPauses"))
					? InvocationHandler.invokeDefault(proxy, method) : method.invoke(workhorse.jobs(), arguments);
			return (Jobs) Proxy.newProxyInstance(Jobs.class.getClassLoader(), new Class<?>[] { Jobs.class }, wrapper);
		}

	}

}
