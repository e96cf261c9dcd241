package dev.workhorse.docs;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.JobKey;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.SecurityOnRequest;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import jakarta.servlet.Filter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpHeaders;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.access.WebInvocationPrivilegeEvaluator;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The manual's security chain with a login form.
 */
@Tag(Kind.DOCS)
class PageSecurityDocsIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@ParameterizedTest
	@ValueSource(strings = { "/actuator", "/manage" })
	void supportReadsThePageAndOnlyOperatorsActUnderAnyBasePath(String base) {
		try (ConfigurableApplicationContext context = start(base)) {
			WebInvocationPrivilegeEvaluator security = context.getBean(WebInvocationPrivilegeEvaluator.class);
			for (String path : List.of(base + "/workhorse", base + "/workhorse/page/access")) {
				assertThat(allowedRoles(security, "GET", path)).containsExactly("SUPPORT", "OPS");
				assertThat(allowedRoles(security, "POST", path)).containsExactly("OPS");
			}
			assertThat(security.isAllowed("", base + "/health/liveness", "GET", null)).isTrue();
			assertThat(security.isAllowed("", "/orders", "GET", null)).isFalse();
		}
	}

	@Test
	void prometheusSignsInOnceTheChainHasHttpBasic() {
		try (ConfigurableApplicationContext context = start("/actuator", HttpBasic.class)) {
			MockMvcTester prometheus = MockMvcTester.from((WebApplicationContext) context,
					(mvc) -> mvc.addFilters(context.getBean("springSecurityFilterChain", Filter.class)).build());
			assertThat(prometheus.get().uri("/actuator/prometheus")).hasStatus(401);
			assertThat(prometheus.get()
				.uri("/actuator/prometheus")
				.header("Authorization", "Basic " + HttpHeaders.encodeBasicAuth("user", "secret", null))).hasStatusOk()
				.bodyText()
				.contains("workhorse_");
		}
	}

	@Test
	void webhookOfTheGuideAnswersItsSenderInsteadOfShowingTheLogin() throws Exception {
		try (ConfigurableApplicationContext context = start("/actuator", Webhook.class)) {
			URI webhook = URI.create("http://localhost:%s/payments"
				.formatted(context.getEnvironment().getProperty("local.server.port")));
			HttpResponse<String> accepted = send(webhook, "POST", "{\"paymentId\": \"pay_81\"}");
			assertThat(accepted.statusCode()).isEqualTo(200);
			assertThat(TestJobStore.find(context, UUID.fromString(accepted.body().replace("\"", "")))).isPresent();
			assertThat(send(webhook, "POST", "{").statusCode()).as("malformed").isEqualTo(400);
			assertThat(send(webhook, "POST", "{\"paymentId\": \"\"}").statusCode()).as("failing").isEqualTo(500);
			assertThat(send(webhook, "GET", "").statusCode()).as("another method").isEqualTo(302);
			assertThat(send(webhook.resolve("/actuator/workhorse"), "GET", "").statusCode()).isEqualTo(302);
		}
	}

	private static HttpResponse<String> send(URI address, String method, String json) throws Exception {
		HttpRequest request = HttpRequest.newBuilder(address)
			.header("Content-Type", "application/json")
			.method(method, HttpRequest.BodyPublishers.ofString(json))
			.build();
		return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
	}

	private static ConfigurableApplicationContext start(String base, Class<?>... sources) {
		return new SpringApplicationBuilder(Application.class).sources(sources)
			.properties(TestJobStore.dataSourceProperties(database))
			.properties(SecurityOnRequest.PROPERTY + "=true", "server.port=0", "spring.main.banner-mode=off",
					"spring.flyway.enabled=false", "spring.liquibase.enabled=false", "workhorse.worker.enabled=false",
					"management.endpoints.web.exposure.include=health,prometheus,workhorse",
					"spring.security.user.password=secret", "management.endpoints.web.base-path=" + base)
			.run();
	}

	private static List<String> allowedRoles(WebInvocationPrivilegeEvaluator security, String method, String path) {
		return Stream.of("CUSTOMER", "SUPPORT", "OPS")
			.filter((role) -> security.isAllowed("", path, method,
					new TestingAuthenticationToken("ada", "secret", "ROLE_" + role)))
			.toList();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(PageSecurity.class)
	static class Application {

	}

	/**
	 * The mapping of the guide's {@code PaymentWebhook}, which is in another module.
	 */
	@RestController
	static class Webhook {

		private final Queue queue;

		Webhook(Queue queue) {
			this.queue = queue;
		}

		@PostMapping("/payments")
		UUID receive(@RequestBody Payment payment) {
			return this.queue.enqueue("payment.book", payment);
		}

	}

	record Payment(@JobKey String paymentId) {
	}

	static class HttpBasic {

		@Bean
		Customizer<HttpSecurity> httpBasic() {
			return (http) -> http.httpBasic(Customizer.withDefaults());
		}

	}

}
