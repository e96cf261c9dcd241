package dev.workhorse.autoconfigure.actuate;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the endpoint obeys its input or says why not, on both web stacks.
 */
@ParameterizedClass
@ValueSource(strings = { "SERVLET", "REACTIVE" })
class EndpointInputIntegrationTests {

	private static final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private static ConfigurableApplicationContext application;

	private static UUID job;

	@Parameter
	WebApplicationType stack;

	@BeforeParameterizedClassInvocation
	static void start(WebApplicationType stack) {
		application = new SpringApplicationBuilder(Application.class).web(stack)
			.properties(TestJobStore.properties(database))
			.properties("server.port=0", "spring.main.banner-mode=off", "spring.flyway.enabled=false",
					"spring.liquibase.enabled=false", "spring.mvc.servlet.path=/shop", "spring.webflux.base-path=/shop",
					"workhorse.worker.enabled=false", "management.endpoints.web.exposure.include=workhorse",
					"management.endpoint.workhorse.access=unrestricted")
			.run();
		job = application.getBean(Queue.class)
			.enqueue("mail", 1, EnqueueOptions.idempotency(Idempotency.key("k").scope("s")));
	}

	@AfterParameterizedClassInvocation
	static void stop() {
		application.close();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			/jobs?status=failed | | 'status' is not a filter of this list; use queue, type, state
			/dead-letters?tag=a | | 'tag' is not a filter
			/lingering-handlers?queue=a | | 'queue' is not a filter
			/keys/s?digest=a | | 'digest' is not a filter
			/jobs?until=20991231 | | 'until' must be a date
			/jobs?from=1797508800 | | 'from' must be a date
			/jobs?from=2026-02-30 | | 'from' must be a date
			/jobs?queue=a&queue=b | | 'queue' must be given only once
			/jobs?size=x | | 'size' must be of type Integer
			/jobs?size=0 | | 'size' must be 1 to
			/search?status=failed | | 'status' is not a filter of this list
			/search?size=0 | | 'size' must be 1 to
			/search?parent=x | | 'parent' must be of type UUID
			/bulk-actions | {"action":"cancel","typ":"a"} | 'typ' is not supported by this action
			/bulk-actions | {"action":"cancel","type":""} | 'type' is empty
			/bulk-actions | {"action":"reschedule","runAt":"2001-01-01"} | 'runAt' must be in the future
			/limits/default | {"action":"override","concurrency":0} | 'concurrency' must be 1 to
			/limits/default | {"action":"override","rateLimit":5} | 'ratePeriod' is required
			/limits/default | {"action":"override","rateLimit":5,"ratePeriod":60} | needs a unit
			/jobs?state=tired | | 'state' must be
			/queues/Default | {"action":"pause"} | Did you mean 'default'?
			/queues/default | {} | action
			/queues/default | [] | must be a JSON object
			/queues/default | {"action": | not valid JSON
			/queues/default | {"action":"pause","action":"purge"} | Duplicate field 'action'
			/queues/default?action=purge | {"action":"pause"} | 'action' has different values
			/queues/other | {"action":"purge","name":"default"} | 'name' has different values
			/queues/other?name=default | {"action":"purge"} | 'name' has different values
			/dead-letters | {"action":"retry","type":["a"]} | 'type' must be a single value
			/dead-letters | {"action":"retry","from":20991231} | 'from' must be a date
			""")
	void refusalNamesItsCauseAndChangesNothing(String path, String body, String cause) throws Exception {
		HttpResponse<String> response = send(path, body);
		assertThat(response.statusCode()).isEqualTo(400);
		assertThat(response.body()).contains(cause,
				"\"path\":\"/shop/actuator/workhorse" + URI.create(path).getPath() + "\"");
		assertThat(response.body().contains("\"requestId\":")).isEqualTo(this.stack == WebApplicationType.REACTIVE);
		assertThat(TestJobStore.find(application, job)).isPresent();
		assertThat(application.getBean(Jobs.class).pausedQueues()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "2020-12-17", "2020-12-17T12:00:00Z", "2020-12-17T12:00:00+01:00", "1608206400000" })
	void timesAreUnderstood(String past) throws Exception {
		assertThat(send("/jobs?_=1&from=" + past, null).body()).contains(job.toString());
		assertThat(send("/jobs?until=" + past, null).body()).contains("\"items\":[]");
	}

	@Test
	void keysAreFilteredByDigestAndScope() throws Exception {
		String path = "/keys?digest=" + application.getBean(Jobs.class).explain("s", "k").digest();
		assertThat(send(path + "&scope=s", null).body()).contains(job.toString());
		assertThat(send(path + "&scope=other", null).body()).contains("\"items\":[]");
	}

	@Test
	void searchTakesAKeyFromAHeaderAndSkipsHiddenPayloads() throws Exception {
		HttpRequest.Builder request = HttpRequest.newBuilder(send("/search", null).uri());
		assertThat(http.send(request.setHeader("Workhorse-Search", "%6B").build(), BodyHandlers.ofString()).body())
			.contains(job.toString(), "\"matchedBy\":\"key\"", "\"preview\":{}");
		assertThat(send("/search?q=1", null).body()).contains("\"items\":[]", "\"payloadsSearched\":false");
		assertThat(send("/bulk-actions", "{\"action\":\"cancel\",\"q\":\"1\"}").body()).contains("\"total\":0");
	}

	@Test
	void harmlessMistakesGetAWarning() throws Exception {
		assertThat(send("/queues/future", "{\"action\":\"pause\"}").body()).contains("\"outcome\":\"paused\"",
				"no nodes for queue 'future'");
		assertThat(send("/queues/future", "{\"action\":\"resume\"}").body()).contains("resumed")
			.doesNotContain("warnings");
		assertThat(send("/queues/default", "{\"action\":\"resume\",\"requestId\":\"r\"}").body()).contains("outcome",
				"'requestId' is not supported");
		assertThat(send("/jobs/" + job, "{\"action\":\"run-now\",\"force\":true}").body()).contains("outcome",
				"'force' is not supported");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			/page/digest | {"scope":"s","key":"k"}
			/queues/default | {"action":"resume"}
			""")
	void bodiesAreLimited(String path, String json) throws Exception {
		String largest = " ".repeat(65_536 - json.length()) + json;
		assertThat(send(path, largest).statusCode()).isEqualTo(200);
		HttpResponse<String> response = send(path, " " + largest);
		assertThat(response.statusCode()).isEqualTo(413);
		assertThat(response.body()).contains("65536 bytes");
	}

	private static HttpResponse<String> send(String path, String body) throws Exception {
		String port = application.getEnvironment().getProperty("local.server.port");
		HttpRequest.Builder request = HttpRequest
			.newBuilder(URI.create("http://localhost:" + port + "/shop/actuator/workhorse" + path));
		if (body != null) {
			// chunked, so that no header announces the size
			request.header("Content-Type", "application/json")
				.POST(BodyPublishers
					.ofInputStream(() -> new ByteArrayInputStream(body.getBytes(StandardCharsets.UTF_8))));
		}
		return http.send(request.build(), BodyHandlers.ofString());
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
