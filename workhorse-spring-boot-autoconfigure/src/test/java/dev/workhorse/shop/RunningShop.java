package dev.workhorse.shop;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import dev.workhorse.autoconfigure.ExtrasOnRequest;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The shop with a database for each tenant, and a client of its web server.
 */
final class RunningShop implements AutoCloseable {

	final TestDatabase acme = TestJobStore.emptyDatabase();

	final TestDatabase globex = TestJobStore.emptyDatabase();

	final ConfigurableApplicationContext context = new SpringApplicationBuilder(ShopApplication.class)
		.properties("spring.config.location=classpath:shop/shop.properties", ExtrasOnRequest.ALL)
		.properties(pool("acme", this.acme))
		.properties(pool("globex", this.globex))
		.run();

	private final String address = "http://localhost:" + this.context.getEnvironment().getProperty("local.server.port");

	private final HttpClient client = HttpClient.newHttpClient();

	private static Map<String, Object> pool(String tenant, TestDatabase database) {
		String prefix = "shop." + tenant;
		return Map.of(prefix + ".jdbc-url", database.jdbcUrl(), prefix + ".username", database.username(),
				prefix + ".password", database.password());
	}

	<T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	<T> T asAcme(Supplier<T> work) {
		return bean(Workhorse.class).inStore("acme", work);
	}

	/**
	 * Prepare a request without a body of the buyer at a tenant.
	 */
	HttpRequest.Builder buyer(String tenant, String path) {
		return request("ada", path).header("Tenant", tenant).POST(HttpRequest.BodyPublishers.noBody());
	}

	HttpRequest.Builder request(String user, String path) {
		byte[] credentials = (user + ":secret").getBytes(StandardCharsets.UTF_8);
		return HttpRequest.newBuilder(URI.create(this.address + path))
			.timeout(Polling.TIMEOUT)
			.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
	}

	CompletableFuture<HttpResponse<String>> sendAsync(HttpRequest.Builder request) {
		return this.client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
	}

	HttpResponse<String> send(HttpRequest.Builder request) {
		return sendAsync(request).join();
	}

	JsonNode actuator(String path) {
		return json(request("grace", "/actuator" + path));
	}

	JsonNode actuator(String path, Map<String, String> body) {
		return json(request("grace", "/actuator" + path).header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(body))));
	}

	private JsonNode json(HttpRequest.Builder request) {
		HttpResponse<String> response = send(request);
		assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
		return JsonMapper.shared().readTree(response.body());
	}

	/**
	 * Wait until a tenant has no live job, and return its bookings.
	 */
	List<String> settledBookings(TestDatabase tenant, String subject) {
		JdbcTemplate jdbc = new JdbcTemplate(tenant.dataSource());
		Polling.await("all jobs and events")
			.until(() -> jdbc.queryForObject(
					"""
							select not exists (select from workhorse.job_run)
							  and not exists (select from workhorse.event where dispatched_at is null and name = 'order.paid')""",
					Boolean.class));
		return jdbc.queryForList("select text from booking where subject = ? order by id", String.class, subject);
	}

	@Override
	public void close() {
		this.context.close();
		this.acme.close();
		this.globex.close();
	}

}
