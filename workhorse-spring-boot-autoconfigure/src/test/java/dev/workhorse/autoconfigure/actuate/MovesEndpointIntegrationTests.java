package dev.workhorse.autoconfigure.actuate;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.UUID;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A script changes the queue or the priority of jobs.
 */
class MovesEndpointIntegrationTests {

	private static final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private static final Audit AUDIT = new Audit("bob", "maintenance");

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private static ConfigurableApplicationContext application;

	private final Jobs jobs = application.getBean(Jobs.class);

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

	@Test
	void jobIsMovedOnceAndTheTimelineSaysWhy() throws Exception {
		UUID id = enqueue("mail", "mial");
		String move = "{'action': 'move', 'toQueue': 'mail', 'by': 'ada', 'reason': 'typo'}";
		JsonNode answer = act("jobs/" + id, move);
		assertThat(answer.path("outcome").asText()).isEqualTo("moved");
		assertThat(answer.path("warnings").toString()).contains("No live node runs these jobs in the queue 'mail'");
		assertThat(act("jobs/" + id, move).toString()).contains("unchanged").doesNotContain("warnings");
		assertThat(queueAndPriorityOf(id)).isEqualTo("mail 0");
		assertThat(this.jobs.timeline(id)).last().satisfies((entry) -> {
			assertThat(entry.kind() + " by " + entry.by()).isEqualTo("moved by ada");
			assertThat(entry.reason()).isEqualTo("mial to mail: typo");
		});
	}

	@Test
	void priorityIsChangedUntilTheJobHasEnded() throws Exception {
		UUID id = enqueue("mail", "urgent");
		assertThat(act("jobs/" + id, "{'action': 'change-priority', 'priority': 90}").path("outcome").asText())
			.isEqualTo("priority-changed");
		this.jobs.cancel(id, AUDIT);
		assertThat(act("jobs/" + id, "{'action': 'change-priority', 'priority': 1}").path("outcome").asText())
			.isEqualTo("already-finished");
		assertThat(act("jobs/" + id, "{'action': 'move', 'toQueue': 'x'}").path("outcome").asText())
			.isEqualTo("already-finished");
		assertThat(queueAndPriorityOf(id)).isEqualTo("urgent 90");
	}

	@Test
	void bulkActionsCountAndThenChangeTheJobsOfASearch() throws Exception {
		UUID free = enqueue("import", "shared");
		UUID paused = enqueue("export", "shared");
		this.jobs.partPauses().pause(QueuePart.ofType("shared", "export"), AUDIT);
		JsonNode move = act("bulk-actions", "{'action': 'move', 'queue': 'shared', 'toQueue': 'bulk'}");
		assertThat(move.path("total").asInt()).isOne();
		assertThat(move.path("ineligible").asInt()).isOne();
		assertThat(move.path("consequences").toString()).contains("stays-paused", "export", paused.toString());
		assertThat(complete(move)).isOne();

		assertThat(complete(act("bulk-actions", "{'action': 'change-priority', 'queue': 'shared', 'priority': 7}")))
			.isOne();
		assertThat(queueAndPriorityOf(free)).isEqualTo("bulk 0");
		assertThat(queueAndPriorityOf(paused)).isEqualTo("shared 7");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			'action': 'change-priority', 'priority': 101     | 'priority' must be 0 to 100
			'action': 'change-priority', 'priority': -1      | 'priority' must be 0 to 100
			'action': 'change-priority', 'priority': 'high'  | 'priority' must be
			'action': 'change-priority', 'priority': 1.5     | 'priority' must be
			'action': 'change-priority'                      | 'priority' is
			'action': 'move'                                 | 'toQueue' is
			'action': 'move', 'toQueue': ' '                 | 'toQueue'
			'action': 'move', 'toQueue': 'LONG'              | 'toQueue' must be
			'action': 'move', 'toQueue': 'a', 'priority': 1  | 'priority' is not supported
			""")
	@Tag(Kind.EXHAUSTIVE)
	void badInputIsNamedAndChangesNothing(String members, String message) throws Exception {
		UUID id = enqueue("mail", "untouched");
		long actions = countActions();
		String body = "{" + members.replace("LONG", "q".repeat(1_000)) + "}";
		for (String path : new String[] { "jobs/" + id, "bulk-actions" }) {
			HttpResponse<String> response = post(path, body);
			assertThat(response.statusCode()).as(response.body()).isEqualTo(400);
			assertThat(response.body()).contains(message);
		}
		assertThat(queueAndPriorityOf(id)).isEqualTo("untouched 0");
		assertThat(countActions()).isEqualTo(actions);
	}

	@Test
	void unknownJobIsNotFound() throws Exception {
		String path = "jobs/" + UUID.randomUUID();
		assertThat(post(path, "{'action': 'move', 'toQueue': 'mail'}").statusCode()).isEqualTo(404);
		assertThat(post(path, "{'action': 'change-priority', 'priority': 1}").statusCode()).isEqualTo(404);
	}

	private static UUID enqueue(String type, String queue) {
		return application.getBean(Queue.class).enqueue(type, "payload", EnqueueOptions.defaults().queue(queue));
	}

	private String queueAndPriorityOf(UUID id) {
		return this.jobs.find(id).map((job) -> job.queue() + " " + job.priority()).orElseThrow();
	}

	private long countActions() {
		return this.jdbc.queryForObject("select count(*) from workhorse.bulk_action", Long.class);
	}

	private static int complete(JsonNode count) throws Exception {
		JsonNode progress = act("bulk-actions/" + count.path("id").asText(), "{'action': 'proceed'}");
		assertThat(progress.path("done").asBoolean()).isTrue();
		return progress.path("applied").asInt();
	}

	private static JsonNode act(String path, String body) throws Exception {
		HttpResponse<String> response = post(path, body);
		assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
		return new ObjectMapper().readTree(response.body());
	}

	private static HttpResponse<String> post(String path, String body) throws Exception {
		URI address = URI.create("http://localhost:%s/actuator/workhorse/%s"
			.formatted(application.getEnvironment().getProperty("local.server.port"), path));
		return http.send(HttpRequest.newBuilder(address)
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
			.build(), BodyHandlers.ofString());
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
