package dev.workhorse.autoconfigure.actuate;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import javax.management.MBeanServer;
import javax.management.ObjectName;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpHeaders;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.config.annotation.web.reactive.EnableWebFluxSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.core.userdetails.MapReactiveUserDetailsService;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.server.SecurityWebFilterChain;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for requests that reach the endpoint without a principal.
 */
class AnonymousAccessIntegrationTests {

	private static final String PROPERTY = "management.endpoint.workhorse.anonymous-access";

	private static final String SAME_PORT = "management.server.port=";

	private static final String OWN_PORT = "management.server.port=0";

	private static final UserDetails GRACE = User.withUsername("grace").password("{noop}hopper").build();

	private static final HttpClient client = HttpClient.newHttpClient();

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private final String queue = "queue-" + UUID.randomUUID();

	private ConfigurableApplicationContext shop;

	@AfterEach
	void stop() {
		this.shop.close();
	}

	static Stream<Arguments> withoutALogin() {
		return Stream.of(Arguments.of(Unsecured.class, WebApplicationType.REACTIVE, OWN_PORT),
				Arguments.of(Skipping.class, WebApplicationType.SERVLET, SAME_PORT));
	}

	static Stream<Arguments> withAnOptionalLogin() {
		return Stream.of(Arguments.of(Permitting.class, WebApplicationType.SERVLET, OWN_PORT),
				Arguments.of(AnonymousToken.class, WebApplicationType.REACTIVE, SAME_PORT));
	}

	@Test
	void requestIsRefusedWithTheCureButJmxAndJavaCallersAreNot() throws Exception {
		start(Unsecured.class, WebApplicationType.SERVLET, "spring.jmx.enabled=true",
				"management.endpoints.jmx.exposure.include=workhorse", "management.endpoints.jmx.domain=anonymous");
		assertThatRequestsAreRefused();
		Object root = this.shop.getBean(MBeanServer.class)
			.invoke(new ObjectName("anonymous:type=Endpoint,name=Workhorse"), "jobStore", new Object[0], new String[0]);
		assertThat(root).asString().contains("queues").doesNotContain(PROPERTY);
		assertThat(this.shop.getBean(WorkhorseEndpointWebExtension.class).page(SecurityContext.NONE)).contains("<html");
	}

	@ParameterizedTest
	@MethodSource("withoutALogin")
	@Tag(Kind.EXHAUSTIVE)
	void requestIsRefusedInOtherSetUps(Class<?> application, WebApplicationType type, String port) throws Exception {
		start(application, type, port);
		assertThatRequestsAreRefused();
	}

	@ParameterizedTest
	@MethodSource("withAnOptionalLogin")
	@Tag(Kind.EXHAUSTIVE)
	void requestNeedsALoginAndAnActionAlsoAContentType(Class<?> application, WebApplicationType type, String port)
			throws Exception {
		start(application, type, port);
		assertThatRequestsAreRefused();
		assertThat(send(signedIn(request("/queues/" + this.queue + "?action=pause&reason=test"))
			.POST(HttpRequest.BodyPublishers.noBody()))).startsWith("415");
		assertThat(pausedQueues()).doesNotContain(this.queue);
		for (HttpRequest.Builder request : List.of(page(), request(""), request("/jobs"), digest(), pause())) {
			assertThat(send(signedIn(request))).startsWith("200");
		}
	}

	private void assertThatRequestsAreRefused() throws Exception {
		for (HttpRequest.Builder request : List.of(page(), request(""), request("/jobs"), digest(), pause())) {
			assertThat(send(request)).startsWith("403")
				.contains("require a login", PROPERTY + "=accept in a development profile");
		}
		assertThat(send(request("/new-jobs/mail").header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString("{\"action\": \"start\", \"requestId\": \"1\"}"))))
			.startsWith("403");
		assertThat(pausedQueues()).doesNotContain(this.queue);
		assertThat(send(request("/page/app.js"))).startsWith("200");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void acceptedRequestIsServedAndTheAnonymousTokenSeesNoValues() throws Exception {
		start(AnonymousToken.class, WebApplicationType.REACTIVE, PROPERTY + "=accept",
				"management.endpoint.workhorse.show-values=when-authorized");
		UUID job = this.shop.getBean(Queue.class).enqueue("mail", "private");
		assertThat(send(pause())).startsWith("200");
		assertThat(send(request("/jobs/" + job))).startsWith("200").doesNotContain("private");
		assertThat(send(signedIn(request("/jobs/" + job)))).contains("private");
	}

	@Test
	@Tag(Kind.BROWSER)
	@EnabledIf("dev.workhorse.testsupport.Browser#isPresent")
	void developerFollowsTheRefusalToAWorkingPage() throws Exception {
		start(Unsecured.class, WebApplicationType.SERVLET);
		try (Browser browser = new Browser()) {
			browser.open(address(""));
			assertThat(browser.awaitText("Nobody is signed in")).contains(PROPERTY + "=accept");
			this.shop.close();
			start(Unsecured.class, WebApplicationType.SERVLET, PROPERTY + "=accept");
			send(pause());
			browser.open(address(""));
			browser.awaitText(this.queue);
		}
	}

	private void start(Class<?> application, WebApplicationType type, String... properties) {
		this.shop = new SpringApplicationBuilder(application).web(type)
			.properties(TestJobStore.dataSourceProperties(database))
			.properties("server.port=0", "spring.main.banner-mode=off", "spring.flyway.enabled=false",
					"spring.liquibase.enabled=false", "workhorse.worker.enabled=false",
					"management.endpoints.web.exposure.include=*", "management.endpoint.workhorse.access=unrestricted")
			.properties(properties)
			.run();
	}

	private Stream<String> pausedQueues() {
		return this.shop.getBean(Jobs.class).pauses().stream().map(QueuePause::queue);
	}

	private String address(String path) {
		return "http://localhost:%s/actuator/workhorse%s"
			.formatted(this.shop.getEnvironment().getProperty("local.management.port"), path);
	}

	private HttpRequest.Builder request(String path) {
		return HttpRequest.newBuilder(URI.create(address(path))).header("Accept", "application/json, */*;q=0.1");
	}

	private HttpRequest.Builder page() {
		return request("").setHeader("Accept", "text/html");
	}

	private HttpRequest.Builder digest() {
		return post("/page/digest", "{\"scope\": \"default\", \"key\": \"k\"}");
	}

	private HttpRequest.Builder pause() {
		return post("/queues/" + this.queue, "{\"action\": \"pause\", \"by\": \"ada\", \"reason\": \"test\"}");
	}

	private HttpRequest.Builder post(String path, String json) {
		return request(path).header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(json));
	}

	private static HttpRequest.Builder signedIn(HttpRequest.Builder request) {
		return request.header("Authorization",
				"Basic " + HttpHeaders.encodeBasicAuth("grace", "hopper", StandardCharsets.UTF_8));
	}

	private static String send(HttpRequest.Builder request) throws Exception {
		HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
		return response.statusCode() + " " + response.body();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Unsecured {

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableWebSecurity
	static class Skipping {

		@Bean
		SecurityFilterChain security(HttpSecurity http) {
			return http.securityMatcher("/api/**")
				.authorizeHttpRequests((requests) -> requests.anyRequest().authenticated())
				.build();
		}

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableWebSecurity
	static class Permitting {

		@Bean
		SecurityFilterChain security(HttpSecurity http) {
			return http.authorizeHttpRequests((requests) -> requests.anyRequest().permitAll())
				.httpBasic(Customizer.withDefaults())
				.csrf((csrf) -> csrf.disable())
				.build();
		}

		@Bean
		InMemoryUserDetailsManager users() {
			return new InMemoryUserDetailsManager(GRACE);
		}

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableWebFluxSecurity
	static class AnonymousToken {

		@Bean
		SecurityWebFilterChain security(ServerHttpSecurity http) {
			return http.authorizeExchange((exchanges) -> exchanges.anyExchange().permitAll())
				.anonymous(Customizer.withDefaults())
				.httpBasic(Customizer.withDefaults())
				.csrf((csrf) -> csrf.disable())
				.build();
		}

		@Bean
		MapReactiveUserDetailsService users() {
			return new MapReactiveUserDetailsService(GRACE);
		}

	}

}
