package dev.workhorse.autoconfigure.actuate;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.sql.Connection;
import java.sql.Statement;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.ExtrasOnRequest;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.Order;
import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.server.WebExceptionHandler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the answer to a request that loses its database connection, on both web stacks.
 */
@ParameterizedClass
@ValueSource(strings = { "SERVLET", "REACTIVE" })
@Tag(Kind.PROCESS)
class LostConnectionIntegrationTests {

	private static final String ENDPOINT = "/actuator/workhorse";

	private static final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private static ConfigurableApplicationContext shop;

	/** Which of the application's exception handlers answers, if any. */
	private static volatile Class<?> ownHandler;

	@Parameter
	WebApplicationType stack;

	@BeforeParameterizedClassInvocation
	static void start(WebApplicationType stack) {
		shop = new SpringApplicationBuilder(Shop.class, Orders.class, Advice.class).web(stack)
			.properties(TestJobStore.properties(database))
			.properties(ExtrasOnRequest.JPA)
			.properties("server.port=0", "spring.main.banner-mode=off", "spring.flyway.enabled=false",
					"spring.liquibase.enabled=false", "workhorse.worker.enabled=false",
					"management.endpoints.web.exposure.include=workhorse",
					"management.endpoint.workhorse.access=unrestricted")
			.run();
	}

	@AfterEach
	void disableOwnHandlers() {
		ownHandler = null;
	}

	@AfterParameterizedClassInvocation
	static void stop() {
		shop.close();
	}

	@ParameterizedTest
	@CsvSource({ "/jobs,", "/search?q=mail,", "/jobs/{id},cancel", "/bulk-actions?queue=default,cancel",
			"/queues/default,purge" })
	void requestGets503AndCanBeRepeated(String path, String action) throws Exception {
		UUID job = shop.getBean(Queue.class).enqueue("mail", 1);
		HttpRequest request = request(ENDPOINT + path.replace("{id}", job.toString()), action);
		assertThat(disturb(request, "pg_terminate_backend")).startsWith("503")
			.contains("lost its database connection", "Try again");
		assertThat(http.send(request, BodyHandlers.ofString()).statusCode()).isEqualTo(200);
	}

	@Test
	void otherFailuresAndOtherPathsKeepTheir500() throws Exception {
		assertThat(disturb(request(ENDPOINT + "/jobs", null), "pg_cancel_backend")).startsWith("500");
		assertThat(disturb(request("/orders", null), "pg_terminate_backend")).startsWith("500");
	}

	@Test
	void exceptionHandlersOfTheApplicationComeFirst() throws Exception {
		ownHandler = Advice.class;
		assertThat(disturb(request(ENDPOINT + "/jobs", null), "pg_terminate_backend")).startsWith("502");
		if (this.stack == WebApplicationType.REACTIVE) {
			ownHandler = WebExceptionHandler.class;
			assertThat(disturb(request(ENDPOINT + "/jobs", null), "pg_terminate_backend")).startsWith("502");
		}
	}

	private static HttpRequest request(String path, String action) {
		HttpRequest.Builder request = HttpRequest.newBuilder(
				URI.create("http://localhost:" + shop.getEnvironment().getProperty("local.server.port") + path));
		if (action != null) {
			request.header("Content-Type", "application/json")
				.POST(BodyPublishers.ofString("{\"action\": \"%s\"}".formatted(action)));
		}
		return request.build();
	}

	/**
	 * Let a request wait for a lock, apply a function to its session, and return the
	 * status and the body.
	 */
	private static String disturb(HttpRequest request, String function) throws Exception {
		try (Connection holder = database.dataSource().getConnection(); Statement sql = holder.createStatement()) {
			holder.setAutoCommit(false);
			sql.execute("lock table workhorse.job");
			CompletableFuture<HttpResponse<String>> response = http.sendAsync(request, BodyHandlers.ofString());
			Polling.await("the end of the waiting request").until(() -> {
				sql.execute(
						"select %s(pid) from pg_locks where not granted and pg_backend_pid() = any (pg_blocking_pids(pid))"
							.formatted(function));
				return response.isDone();
			});
			holder.rollback();
			return response.get().statusCode() + " " + response.get().body();
		}
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		@Bean
		@Order(-2)
		WebExceptionHandler errors() {
			return (exchange, failure) -> {
				if (ownHandler != WebExceptionHandler.class) {
					return Mono.error(failure);
				}
				exchange.getResponse().setStatusCode(HttpStatus.BAD_GATEWAY);
				return Mono.empty();
			};
		}

	}

	@RestController
	static class Orders {

		@GetMapping("/orders")
		Long count() {
			return shop.getBean(JdbcTemplate.class).queryForObject("select count(*) from workhorse.job", Long.class);
		}

	}

	@RestControllerAdvice
	static class Advice {

		@ExceptionHandler
		ResponseEntity<Void> handle(DataAccessException failure) {
			if (ownHandler != Advice.class) {
				throw failure;
			}
			return ResponseEntity.status(HttpStatus.BAD_GATEWAY).build();
		}

	}

}
