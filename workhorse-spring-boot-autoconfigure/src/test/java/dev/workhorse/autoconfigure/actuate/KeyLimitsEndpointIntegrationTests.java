package dev.workhorse.autoconfigure.actuate;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.KeyLimit;
import dev.workhorse.operations.KeyLimits;
import dev.workhorse.operations.KeyLimits.Entry;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * A script overrides the limits of keys. Values are masked, as they are by default.
 */
@ExtendWith(OutputCaptureExtension.class)
class KeyLimitsEndpointIntegrationTests {

	private static final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private static final ObjectMapper json = new ObjectMapper();

	private static final Audit AUDIT = new Audit("bob", "maintenance");

	private static final KeyLimit ONE = KeyLimit.none().withConcurrency(1);

	private static final KeyLimit PLAN = KeyLimit.none().withConcurrency(10).withRate(1000, Duration.ofDays(1));

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private static ConfigurableApplicationContext application;

	private final Jobs jobs = application.getBean(Jobs.class);

	private final KeyLimits limits = this.jobs.keyLimits();

	private final JdbcTemplate jdbc = application.getBean(JdbcTemplate.class);

	@BeforeAll
	static void start() {
		application = new SpringApplicationBuilder(Application.class).properties(TestJobStore.properties(database))
			.properties("server.port=0", "spring.main.banner-mode=off", "spring.flyway.enabled=false",
					"spring.liquibase.enabled=false", "workhorse.worker.enabled=false",
					"management.endpoints.web.exposure.include=workhorse",
					"management.endpoint.workhorse.anonymous-access=accept",
					"management.endpoint.workhorse.access=unrestricted")
			.run();
	}

	@AfterAll
	static void stop() {
		application.close();
	}

	@AfterEach
	void removeLimits() {
		this.jdbc.execute("delete from workhorse.key_limit");
	}

	@Test
	void overrideIsShownBesideThePlanAndItsRemovalLeavesThePlan() throws Exception {
		UUID job = enqueue("reports", "acme");
		this.jobs.overrideLimits("reports", QueueLimits.none().withConcurrencyPerKey(3), AUDIT);
		this.limits.set("other", "acme", ONE, AUDIT);
		this.limits.override("other", "acme", ONE, AUDIT);
		this.limits.set("reports", "acme", PLAN, AUDIT);
		Map<String, Object> override = Map.of("keyOf", job, "rateLimit", 5, "ratePeriod", "1m", "until", "2099-01-01",
				"by", "ada", "reason", "flood");
		assertThat(outcome("reports", "override", override)).isEqualTo("overridden");
		assertThat(outcome("reports", "override", override)).isEqualTo("nothing-to-do");

		JsonNode shown = get("key-limits/reports?keyOf=" + job);
		assertThat(shown.path("perKey")).hasToString("{\"concurrency\":3}");
		assertThat(shown.path("plan")).hasToString("{\"concurrency\":10,\"rateLimit\":1000,\"ratePeriod\":\"PT24H\"}");
		assertThat(shown.at("/override/limit")).hasToString("{\"rateLimit\":5,\"ratePeriod\":\"PT1M\"}");
		assertThat(List.of("concurrencyKey", "by", "reason", "until"))
			.map((name) -> shown.path("override").path(name).asText())
			.containsExactly("******", "ada", "flood", "2099-01-01T00:00:00Z");
		assertThat(get("key-overrides?queue=reports").path("items")).containsExactly(shown.path("override"));

		assertThat(outcome("reports", "reset", Map.of("keyOf", job))).isEqualTo("reset");
		assertThat(outcome("reports", "reset", Map.of("keyOf", job))).isEqualTo("nothing-to-do");
		assertThat(this.limits.find("acme")).extracting(Entry::queue, Entry::isOverride, Entry::limit)
			.containsExactly(tuple("other", false, ONE), tuple("other", true, ONE), tuple("reports", false, PLAN));
	}

	@ParameterizedTest
	@ValueSource(strings = { "secret 100%", "secret/a\\b;c", " secret ", "secret\r\nline\n", "secret 🐴" })
	@Tag(Kind.EXHAUSTIVE)
	void keyWithoutJobsIsOverriddenExactlyAndNeitherShownNorLogged(String key, CapturedOutput log) throws Exception {
		JsonNode answer = read(post("hooks", "override", Map.of("concurrencyKey", key, "concurrency", 1)));
		assertThat(answer.path("warnings").toString()).contains("No live node serves this queue.");
		assertThat(this.limits.stream()).extracting(Entry::concurrencyKey).containsExactly(key);
		JsonNode list = get("key-overrides");
		assertThat(answer.toString() + list).contains("******").doesNotContain("secret");

		assertThat(outcome("hooks", "reset", Map.of("overrideId", list.at("/items/0/id").asText()))).isEqualTo("reset");
		assertThat(this.jdbc.queryForList("select * from workhorse.key_limit")).isEmpty();
		assertThat(log).doesNotContain(key.strip());
	}

	@Test
	void idRemovesOnlyTheOverrideThatWasShown() throws Exception {
		this.limits.override("hooks", "acme", ONE, AUDIT);
		Map<String, String> shown = Map.of("overrideId", get("key-overrides").at("/items/0/id").asText());
		assertRefused(post("other", "reset", shown), "must be the id of an override in the queue 'other'");
		assertThat(read(post("hooks", "override", Map.of("concurrencyKey", "acme", "concurrency", 2))).toString())
			.contains("This replaces the override by bob.");
		assertThat(outcome("hooks", "reset", shown)).isEqualTo("nothing-to-do");
		assertThat(this.limits.find("acme")).hasSize(1);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					override | "concurrencyKey":"acme","concurrency":0 | 'concurrency' must be at least 1. To stop the key's jobs, pause it
					override | "concurrencyKey":"acme","rateLimit":0,"ratePeriod":"1s" | 'rateLimit' must be at least 1. To stop
					override | "concurrencyKey":"acme","concurrency":-1 | 'concurrency' must be 1 to 10
					override | "concurrencyKey":"acme","concurrency":10001 | 'concurrency' must be 1 to 10
					override | "concurrencyKey":"acme","concurrency":1.5 | 'concurrency' must be a whole number from 1 to 10000
					override | "concurrencyKey":"acme","concurrency":2,"rateLimit":5 | 'ratePeriod' is required with 'rateLimit'
					override | "concurrencyKey":"acme","concurrency":2,"ratePeriod":"1s" | 'rateLimit' is required with 'ratePeriod'
					override | "concurrencyKey":"acme","rateLimit":5,"ratePeriod":60 | 'ratePeriod' needs a unit
					override | "concurrencyKey":"acme","rateLimit":5,"ratePeriod":"0s" | 'ratePeriod' must be
					override | "concurrencyKey":"acme" | use the action 'reset'
					override | "concurrencyKey":"acme","concurrency":2,"until":"2020-01-01" | 'until' must be later than the current time
					override | "concurrencyKey":"acme","concurrency":2,"until":"" | 'until' is empty
					override | "concurrencyKey":"acme","concurrencyPerKey":2 | 'concurrencyPerKey' is not supported
					override | "concurrencyKey":" ","concurrency":2 | 'concurrencyKey' is empty
					override | "concurrencyKey":null,"concurrency":2 | 'concurrencyKey' is null; give it a value
					override | "keyOf":"00000000-0000-0000-0000-000000000001","concurrency":2 | 'keyOf' must be the id of a job in the queue 'hooks'
					reset | "concurrencyKey":"" | 'concurrencyKey' is empty
					reset | "reason":"done" | unless you give 'keyOf' or 'overrideId'
					reset | "concurrencyKey":"acme","concurrency":1 | 'concurrency' is not supported
					reset | "concurrencyKey":"acme","overrideId":"00000000-0000-0000-0000-000000000001" | cannot be combined
					""")
	@Tag(Kind.EXHAUSTIVE)
	void badInputIsRefusedAndChangesNothing(String action, String members, String cause) throws Exception {
		this.limits.override("hooks", "acme", ONE, AUDIT);
		List<Entry> before = this.limits.stream().toList();
		assertRefused(send("key-limits/hooks", "{\"action\":\"%s\",%s}".formatted(action, members)), cause);
		assertThat(this.limits.stream()).isEqualTo(before);
	}

	@Test
	void keyInTheAddressIsRefused() throws Exception {
		assertRefused(send("key-limits/hooks?concurrencyKey=acme", "{\"action\":\"override\",\"concurrency\":1}"),
				"must be in the body, because addresses are logged");
		assertRefused(send("key-limits/hooks?concurrencyKey=acme", null), "addresses are logged");
		assertThat(this.limits.stream()).isEmpty();
	}

	@Test
	void jobOfAnotherQueueNamesNoKey() throws Exception {
		UUID job = enqueue("reports", "acme");
		assertRefused(send("key-limits/hooks?keyOf=" + job, null), "a job in the queue 'hooks'");
		assertRefused(post("hooks", "override", Map.of("keyOf", job, "concurrency", 1)), "a job in the queue 'hooks'");
		assertRefused(post("Reports", "override", Map.of("concurrencyKey", "acme", "concurrency", 1)),
				"Did you mean 'reports'?");
	}

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void listHasOnlyOverridesInForceAndItsCursorOutlivesTheirRemoval() throws Exception {
		this.limits.set("hooks", "planned", PLAN, AUDIT);
		this.limits.override("hooks", "ended", ONE, AUDIT);
		this.jdbc.update("update workhorse.key_limit set override_until = now() where concurrency_key = 'ended'");
		this.limits.override("hooks", "a", ONE, new Audit("ada", "first"));
		this.limits.override("other", "b", ONE, Instant.parse("2099-01-01T00:00:00Z"), new Audit("ada", "second"));
		this.limits.override("hooks", "c", ONE, new Audit("ada", "third"));
		List<String> reasons = new ArrayList<>();
		String query = "";
		while (query != null) {
			JsonNode page = get("key-overrides?size=1" + query);
			assertThat(page.path("capped").asBoolean()).isFalse();
			JsonNode item = page.at("/items/0");
			reasons.add(item.path("reason").asText());
			if (reasons.size() == 2) {
				outcome("other", "reset", Map.of("overrideId", item.path("id").asText()));
			}
			query = (page.has("next") && reasons.size() < 5) ? "&after=" + page.path("next").asText() : null;
		}
		assertThat(reasons).containsExactly("third", "second", "first");
		assertRefused(send("key-overrides?after=acme", null), "must be the 'next' of an earlier page");
		assertRefused(send("key-overrides?size=1001", null), "must be 1 to 1000");
	}

	private static UUID enqueue(String queue, String key) {
		return application.getBean(Queue.class)
			.enqueue("report", 1, EnqueueOptions.defaults().queue(queue).concurrencyKey(key));
	}

	private static void assertRefused(HttpResponse<String> response, String cause) {
		assertThat(response.body()).contains(cause);
		assertThat(response.statusCode()).isEqualTo(400);
	}

	private static String outcome(String queue, String action, Map<String, ?> members) throws Exception {
		return read(post(queue, action, members)).path("outcome").asText();
	}

	private static HttpResponse<String> post(String queue, String action, Map<String, ?> members) throws Exception {
		Map<String, Object> body = new HashMap<>(members);
		body.put("action", action);
		return send("key-limits/" + queue, json.writeValueAsString(body));
	}

	private static JsonNode get(String path) throws Exception {
		return read(send(path, null));
	}

	private static JsonNode read(HttpResponse<String> response) throws Exception {
		assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
		return json.readTree(response.body());
	}

	private static HttpResponse<String> send(String path, String body) throws Exception {
		HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://localhost:%s/actuator/workhorse/%s"
			.formatted(application.getEnvironment().getProperty("local.server.port"), path)));
		if (body != null) {
			request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body));
		}
		return http.send(request.build(), BodyHandlers.ofString());
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
