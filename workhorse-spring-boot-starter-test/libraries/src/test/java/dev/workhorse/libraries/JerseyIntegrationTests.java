package dev.workhorse.libraries;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.TestDatabase;
import org.glassfish.jersey.server.ResourceConfig;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests who may use the endpoint in an application that has Jersey instead of Spring MVC.
 */
class JerseyIntegrationTests {

	private static final String ACCEPT = "management.endpoint.workhorse.anonymous-access=accept";

	private static final HttpClient client = HttpClient.newHttpClient();

	@AutoClose
	private static final TestDatabase database = TestDatabase.create("workhorse",
			(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());

	private final String queue = "queue-" + UUID.randomUUID();

	@AutoClose
	private ConfigurableApplicationContext shop;

	@ParameterizedTest
	@ValueSource(strings = { "spring.jersey.type=servlet", "spring.jersey.type=filter", "management.server.port=0" })
	void requestWithoutALoginIsRefusedWithTheCure(String setting) throws Exception {
		start(Permitting.class, setting);
		for (HttpRequest.Builder request : List.of(get(""), get("").header("Accept", "text/html"), get("/jobs"),
				get("/queues/" + this.queue), pause())) {
			assertThat(send(request)).startsWith("403").contains("require a login", ACCEPT);
		}
		assertThat(pausedQueues()).doesNotContain(this.queue);
	}

	@Test
	void onePropertyOpensItForADeveloper() throws Exception {
		start(Permitting.class, ACCEPT);
		assertThat(send(get("/jobs"))).startsWith("200");
	}

	@Test
	void rolesDecideWhoActsAndWhoSeesValues() throws Exception {
		start(WithRoles.class, "management.endpoint.workhorse.show-values=when-authorized",
				"management.endpoint.workhorse.roles=OPS");
		UUID job = this.shop.getBean(Queue.class)
			.enqueue("mail", "private", EnqueueOptions.defaults().concurrencyKey("acme"));
		assertThat(send(get("/jobs"))).startsWith("401");
		assertThat(send(as("customer", get("/jobs")))).startsWith("403");
		assertThat(send(as("support", get("/diagnoses/" + job)))).startsWith("200").doesNotContain("private", "acme");
		assertThat(send(as("ops", get("/diagnoses/" + job)))).contains("private", "acme");
		assertThat(send(as("support", pause()))).startsWith("403");
		assertThat(pausedQueues()).doesNotContain(this.queue);
		assertThat(send(as("ops", pause()))).startsWith("200");
		assertThat(pausedQueues()).contains(this.queue);
	}

	@ParameterizedTest
	@ValueSource(strings = { "spring.jersey.type=servlet", "spring.jersey.type=filter", "management.server.port=0" })
	void actionThatIsNotJsonIsRefused(String setting) throws Exception {
		start(WithRoles.class, setting);
		HttpRequest.Builder pause = as("ops", get("/queues/" + this.queue + "?action=pause&reason=test"))
			.POST(HttpRequest.BodyPublishers.noBody());
		assertThat(send(pause)).startsWith("415").contains("Content-Type: application/json");
		assertThat(send(pause.copy().POST(HttpRequest.BodyPublishers.ofString("{}")))).startsWith("415");
		for (String type : List.of("", "text/plain", "application/x-www-form-urlencoded",
				"multipart/form-data; boundary=b")) {
			assertThat(send(pause.copy().header("Content-Type", type))).as(type).startsWith("415");
		}
		assertThat(pausedQueues()).doesNotContain(this.queue);
		assertThat(send(pause.header("Content-Type", "application/json"))).startsWith("200");
		assertThat(pausedQueues()).contains(this.queue);
	}

	private void start(Class<?> security, String... properties) {
		this.shop = new SpringApplicationBuilder(Shop.class, security)
			.properties("server.port=0", "server.shutdown=immediate", "spring.main.banner-mode=off",
					"spring.datasource.url=" + database.jdbcUrl(), "spring.datasource.username=" + database.username(),
					"spring.datasource.password=" + database.password(), "spring.datasource.hikari.maximum-pool-size=4",
					"workhorse.worker.enabled=false", "management.endpoints.web.exposure.include=*",
					"management.endpoint.workhorse.access=unrestricted")
			// Tomcat runs Jersey's filter only for a path that has a servlet.
			.properties("server.servlet.register-default-servlet=true")
			.properties(properties)
			.run();
	}

	private List<String> pausedQueues() {
		return this.shop.getBean(Jobs.class).pauses().stream().map(QueuePause::queue).toList();
	}

	private HttpRequest.Builder get(String path) {
		return HttpRequest.newBuilder(URI.create("http://localhost:%s/actuator/workhorse%s"
			.formatted(this.shop.getEnvironment().getProperty("local.management.port"), path)));
	}

	private HttpRequest.Builder pause() {
		return get("/queues/" + this.queue).header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString("{\"action\": \"pause\", \"reason\": \"test\"}"));
	}

	private static HttpRequest.Builder as(String user, HttpRequest.Builder request) {
		return request.header("Authorization", "Basic " + HttpHeaders.encodeBasicAuth(user, "secret", null));
	}

	private static String send(HttpRequest.Builder request) throws Exception {
		HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
		return response.statusCode() + " " + response.body();
	}

	@EnableAutoConfiguration
	static class Shop {

		@Bean
		ResourceConfig resources() {
			return new ResourceConfig();
		}

	}

	static class Permitting {

		@Bean
		SecurityFilterChain security(HttpSecurity http) throws Exception {
			return http.authorizeHttpRequests((requests) -> requests.anyRequest().permitAll())
				.csrf((csrf) -> csrf.disable())
				.build();
		}

	}

	static class WithRoles {

		@Bean
		SecurityFilterChain security(HttpSecurity http) throws Exception {
			http.authorizeHttpRequests((requests) -> {
				requests.requestMatchers("/error").permitAll();
				requests.requestMatchers(HttpMethod.GET).hasAnyRole("SUPPORT", "OPS");
				requests.anyRequest().hasRole("OPS");
			});
			return http.httpBasic(Customizer.withDefaults()).csrf((csrf) -> csrf.disable()).build();
		}

		@Bean
		InMemoryUserDetailsManager users() {
			return new InMemoryUserDetailsManager(
					User.withUsername("customer").password("{noop}secret").roles("CUSTOMER").build(),
					User.withUsername("support").password("{noop}secret").roles("SUPPORT").build(),
					User.withUsername("ops").password("{noop}secret").roles("OPS").build());
		}

	}

}
