package dev.workhorse.autoconfigure.actuate;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.stream.Stream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.Excerpt;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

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
					"management.endpoint.workhorse.anonymous-access=accept",
					"management.endpoint.workhorse.access=unrestricted")
			.run();
	}

	@AfterAll
	static void stop() {
		application.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "/part-pauses", "/queue-usage", "/key-queues", "/key-overrides" })
	void viewsOfThePageLoad(String path) throws Exception {
		assertThat(get(path)).isNotEmpty();
	}

	@Test
	void issuesAreThoseOfTheBeanAndKeepTheirCulprits() throws Exception {
		Workhorse node = Workhorse.builder(database.dataSource())
			.manual()
			.handler(HandlerDefinition.of("mail", String.class, (mail, job) -> {
				throw new PermanentFailureException("Rejected");
			}))
			.build();
		node.start();
		try {
			for (int job = 0; job < 5; job++) {
				node.queue().enqueue("mail", "x", EnqueueOptions.defaults().concurrencyKey("acme"));
				node.runNext();
			}
		}
		finally {
			node.stop(Duration.ZERO);
		}

		JsonNode issues = JsonMapper.shared().readTree(get("/issues")).get("items");

		assertThat(issues.at("/0/culprit/count").asInt()).isEqualTo(5);
		assertThat(issues.at("/0/nextStep").asString()).endsWith("See the wiki.");
		assertThat(issues.at("/1/kind").asString()).isEqualTo("budget");
		assertThat(issues.at("/1/advice/step").asString()).isEqualTo("Add 10% more.");
		assertThat(issues.at("/1/page/urgency").asString()).isEqualTo("attention");
	}

	@Test
	void beanStillNarrowsTheCountsOfThePage() throws Exception {
		Queue queue = application.getBean(Queue.class);
		queue.enqueue("report", 1, EnqueueOptions.defaults().delay(Duration.ofDays(1)).concurrencyKey("ours"));
		queue.enqueue("report", 2, EnqueueOptions.defaults().delay(Duration.ofDays(1)).concurrencyKey("theirs"));

		String count = send(request("/bulk-actions").header("Content-Type", "application/json")
			.POST(BodyPublishers.ofString("{\"action\": \"cancel\", \"page.countFrom\": \"start\"}")));

		assertThat(count).contains("\"total\":1,").doesNotContain("countFrom");
	}

	private static String get(String path) throws Exception {
		return send(request(path));
	}

	private static HttpRequest.Builder request(String path) {
		return HttpRequest.newBuilder(URI.create("http://localhost:%s/actuator/workhorse%s"
			.formatted(application.getEnvironment().getProperty("local.server.port"), path)));
	}

	private static String send(HttpRequest.Builder request) throws Exception {
		HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
		assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
		return response.body();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		Jobs jobs(Workhorse workhorse) {
			InvocationHandler wrapper = (proxy, method, arguments) -> switch (method.getName()) {
				case "partPauses", "keyLimits" -> InvocationHandler.invokeDefault(proxy, method);
				case "issues" -> withOwnIssue(workhorse.jobs().issues());
				case "prepareBulk" -> workhorse.jobs()
					.prepareBulk((BulkAction) arguments[0], ((JobSearch) arguments[1]).withConcurrencyKey("ours"));
				default -> method.invoke(workhorse.jobs(), arguments);
			};
			return (Jobs) Proxy.newProxyInstance(Jobs.class.getClassLoader(), new Class<?>[] { Jobs.class }, wrapper);
		}

		private static Issue withLink(Issue issue) {
			InvocationHandler wrapper = (proxy, method, arguments) -> (method.getName().equals("nextStep"))
					? issue.nextStep() + " See the wiki." : method.invoke(issue, arguments);
			return (Issue) Proxy.newProxyInstance(Issue.class.getClassLoader(), new Class<?>[] { Issue.class },
					wrapper);
		}

		private static Excerpt<Issue> withOwnIssue(Excerpt<Issue> issues) {
			Issue own = mock(Issue.class);
			given(own.kind()).willReturn("budget");
			given(own.nextStep()).willReturn("Add 10% more.");
			return new Excerpt<>(
					Stream.concat(issues.items().stream().map(Application::withLink), Stream.of(own)).toList(), false);
		}

	}

}
