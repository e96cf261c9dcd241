package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.docs.GsonConfiguration;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.MethodParameter;
import org.springframework.http.MediaType;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.json.GsonHttpMessageConverter;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application rewrites all of its JSON, including the actuator's. The page says so,
 * and works once the application does what it advises.
 */
@EnabledIf(value = "dev.workhorse.testsupport.Browser#isPresent",
		disabledReason = "There is no Chromium to look at the page with")
@Tag(Kind.BROWSER)
class RewrittenJsonPageIntegrationTests {

	private static final String UNREADABLE = "this page cannot read the answer";

	private static final String WELL = "Everything is on time";

	private static final String SNAKE_CASE = "spring.jackson.property-naming-strategy=SNAKE_CASE";

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final Browser browser = Browser.shared();

	private ConfigurableApplicationContext shop;

	RewrittenJsonPageIntegrationTests() throws Exception {
	}

	@AfterEach
	void stop() throws Exception {
		this.browser.open("about:blank");
		this.browser.takeComplaints();
		this.shop.close();
	}

	@ParameterizedTest
	@ValueSource(classes = { Envelope.class, GsonForEverything.class })
	void everyViewNamesTheCausesInsteadOfAnOutage(Class<?> setup) throws Exception {
		start(setup);
		for (String view : List.of("", "jobs", "queues", "failed", "recurring", "nodes")) {
			assertThat(open(view, UNREADABLE)).contains("ResponseBodyAdvice", "Gson")
				.doesNotContain("not responding", WELL);
		}
	}

	@Test
	void renamedMembersGiveNoVerdict() throws Exception {
		start(WebNode.class, SNAKE_CASE, "management.endpoints.jackson.isolated-json-mapper=false");
		assertThat(open("", UNREADABLE)).doesNotContain(WELL);
		assertThat(this.browser.takeComplaints()).as("the browser's console").isNotEmpty();
	}

	@ParameterizedTest
	@ValueSource(classes = { LimitedEnvelope.class, GsonConfiguration.class })
	void pageWorksOnceTheActuatorIsLeftAlone(Class<?> setup) throws Exception {
		start(setup, SNAKE_CASE);
		open("", WELL);
		open("jobs", "mail");
		assertThat(this.browser.takeComplaints()).isEmpty();
	}

	private String open(String view, String expected) throws Exception {
		this.browser.open("about:blank");
		this.browser.look(1280, 900, false);
		this.browser.open(PageApplication.address(this.shop, view));
		// Browser.awaitText would fail on the script's error in the console.
		return Polling.await("'%s' in the view '%s'".formatted(expected, view))
			.until(this.browser::text, (text) -> text.contains(expected));
	}

	private void start(Class<?> setup, String... properties) {
		this.shop = PageApplication.builder(WebNode.class, database)
			.sources(setup)
			.properties("workhorse.worker.enabled=false")
			.properties(properties)
			.run();
		this.shop.getBean(Queue.class).enqueue("mail", "later", EnqueueOptions.defaults().delay(Duration.ofDays(1)));
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WebNode {

	}

	@RestControllerAdvice
	static class Envelope implements ResponseBodyAdvice<Object> {

		@Override
		public boolean supports(MethodParameter method, Class<? extends HttpMessageConverter<?>> converter) {
			return JacksonJsonHttpMessageConverter.class.isAssignableFrom(converter);
		}

		@Override
		public Object beforeBodyWrite(Object body, MethodParameter method, MediaType type,
				Class<? extends HttpMessageConverter<?>> converter, ServerHttpRequest request,
				ServerHttpResponse response) {
			return Map.of("code", 0, "data", body);
		}

	}

	@RestControllerAdvice(basePackages = "com.example")
	static class LimitedEnvelope extends Envelope {

	}

	static class GsonForEverything {

		@Bean
		GsonHttpMessageConverter gsonConverter() {
			return new GsonHttpMessageConverter();
		}

	}

}
