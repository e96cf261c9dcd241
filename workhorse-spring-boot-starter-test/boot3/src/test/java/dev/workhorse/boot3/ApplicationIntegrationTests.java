package dev.workhorse.boot3;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import com.fasterxml.jackson.databind.JsonNode;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.internal.connection.WorkerConnections;
import dev.workhorse.autoconfigure.internal.endpoint.page.PageLibraries;
import dev.workhorse.autoconfigure.internal.properties.WorkhorseProperties;
import dev.workhorse.boot3.shop.Shipping.Paid;
import dev.workhorse.boot3.shop.Shipping.Shipment;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.actuate.health.HealthContributor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.HttpServerErrorException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs an application on Spring Boot 3.5.
 */
@ExtendWith(RunningShop.Resolver.class)
class ApplicationIntegrationTests {

	private static TestDatabase database;

	private static ConfigurableApplicationContext shop;

	private static Node node;

	private final Queue queue = shop.getBean(Queue.class);

	@BeforeAll
	static void start(RunningShop running) {
		assertThat(SpringBootVersion.getVersion()).startsWith("3.5.");
		database = running.database();
		shop = running.context();
		node = new Node(shop);
	}

	@Test
	void operatorStartsAJobOnce() {
		assertThat(node.actuator("workhorse/new-jobs/ship").at("/schema/properties").has("number")).isTrue();
		String start = "{\"action\": \"start\", \"requestId\": \"1\", \"payload\": {\"number\": \"by-hand\"}}";
		assertThat(node.post("/actuator/workhorse/new-jobs/ship", start)).contains("created");
		assertThat(node.post("/actuator/workhorse/new-jobs/ship", start)).contains("repeated");
		Polling.await("the shipment").untilAsserted(() -> assertThat(shipped()).containsOnlyOnce("by-hand"));
	}

	@Test
	void requestWithAKeyRunsOnce() {
		String job = ship("once", "A-1");
		assertThat(ship("once", "A-1")).isEqualTo(job);
		assertThatExceptionOfType(HttpClientErrorException.UnprocessableEntity.class)
			.isThrownBy(() -> ship("once", "A-2"))
			.withMessageContaining("was used for another request");
		awaitState(UUID.fromString(job), JobState.SUCCEEDED);
		assertThat(shipped()).contains("A-1").doesNotContain("A-2");
	}

	@Test
	void jobIsRolledBackWithTheCallersTransaction() {
		UUID job = shop.getBean(TransactionTemplate.class).execute((transaction) -> {
			transaction.setRollbackOnly();
			return this.queue.enqueue("ship", new Shipment("B-1"));
		});
		assertThat(shop.getBean(Jobs.class).find(job)).isEmpty();
	}

	@Test
	void workOfAFailedTransactionalHandlerIsRolledBack() {
		UUID job = this.queue.enqueue("ship", new Shipment("lost-1"));
		awaitState(job, JobState.FAILED);
		assertThat(shipped()).doesNotContain("lost-1");
		assertThat(node.actuator("workhorse/dead-letters?type=ship").toString()).contains(job.toString(),
				"java.lang.IllegalStateException");
	}

	@Test
	void springsTransactionCommitsWhenItsHandlerWaits() {
		awaitState(this.queue.enqueue("pack", new Shipment("C-1")), JobState.WAITING);
		assertThat(shipped()).contains("C-1");
	}

	@Test
	void applicationEventBecomesAJob() {
		shop.getBean(TransactionTemplate.class).executeWithoutResult((transaction) -> {
			shop.publishEvent(new Paid("D-1"));
			assertThat(shipped()).doesNotContain("D-1");
		});
		Polling.await("the listener").untilAsserted(() -> assertThat(shipped()).contains("D-1"));
	}

	@Test
	void applicationEventReachesTheListenerOfAnotherNode() {
		JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());
		jdbc.update("""
				insert into workhorse.declaration (kind, name, value, declared_by, declared_at, declared_until)
				values ('listener', 'ship', cast(? as jsonb), 'workers', now(), now())
				""", """
				{"event": {"class": "%s"}, "queue": "default", "polymorphic": false}
				""".formatted(Shipment.class.getName()));
		Polling.await("a job").until(() -> {
			shop.publishEvent(new Shipment("E-1"));
			return !jdbc.queryForList("select from workhorse.job where payload ->> 'number' = 'E-1'").isEmpty();
		});
		Polling.await("the listener").untilAsserted(() -> assertThat(shipped()).contains("E-1"));
	}

	@Test
	void handlerWithANullableParameterRunsWithoutAPayload() {
		assertThat(shop.getBean(Workflows.class).await(this.queue.enqueue("greet"), String.class, Polling.TIMEOUT))
			.isEqualTo("Hello, stranger");
	}

	@Test
	void pageAndItsFilesAreServed() {
		String html = node.get("/actuator/workhorse", MediaType.TEXT_HTML).getBody();
		List<String> files = Pattern.compile("(?:src|href)=\"[^\"]*(/page/[^\"]+)\"")
			.matcher(html)
			.results()
			.map((link) -> link.group(1))
			.toList();
		assertThat(files).contains("/page/app.js", "/page/style.css")
			.allSatisfy((file) -> assertThat(node.text("/actuator/workhorse" + file)).isNotEmpty());
		assertThat(node.get("/actuator/workhorse/page/app.js", MediaType.ALL).getHeaders().getContentType())
			.hasToString("text/javascript");
		assertThat(node.text("/actuator/workhorse/page/" + PageLibraries.SCRIPT_FILE_NAME)).contains("preact");
		assertThat(node.post("/actuator/workhorse/page/digest", "{\"scope\": \"default\", \"key\": \"k\"}"))
			.contains("digest");
	}

	@Test
	void endpointShowsAndCancelsAJob() {
		UUID job = this.queue.enqueue("greet", "Ada", EnqueueOptions.defaults().delay(Duration.ofDays(1)));
		assertThat(node.actuator("workhorse/jobs").toString()).contains(job.toString());
		assertThat(node.actuator("workhorse/diagnoses/" + job).toString()).contains("scheduled");
		assertThat(node.post("/actuator/workhorse/jobs/" + job, "{\"action\": \"cancel\"}")).contains("cancelled");
		awaitState(job, JobState.CANCELLED);
		assertThatExceptionOfType(HttpClientErrorException.BadRequest.class)
			.isThrownBy(() -> node.actuator("workhorse/jobs?size=0"))
			.withMessageContaining("size");
		assertThatExceptionOfType(HttpClientErrorException.NotFound.class)
			.isThrownBy(() -> node.actuator("workhorse/jobs/" + UUID.randomUUID()));
	}

	@Test
	void healthFollowsTheWorker() {
		Polling.await("health").ignoreExceptions().untilAsserted(() -> {
			JsonNode health = node.actuator("health").at("/components/workhorse");
			assertThat(health.path("status").asText()).isEqualTo("UP");
			assertThat(health.at("/details/worker").asText()).isEqualTo("working");
		});
		node.post("/relay/worker/false");
		try {
			assertThatExceptionOfType(HttpServerErrorException.ServiceUnavailable.class)
				.isThrownBy(() -> node.actuator("health/workhorse"))
				.withMessageContainingAll("OUT_OF_SERVICE", "stopped");
		}
		finally {
			node.post("/relay/worker/true");
		}
	}

	@Test
	void healthIndicatorIsFoundWhenItIsDefinedAsAheadOfTimeProcessingDoes() {
		Object factory = shop.getBean("&workhorseHealthContributor");
		RootBeanDefinition definition = new RootBeanDefinition(factory.getClass());
		definition.setInstanceSupplier(() -> factory);
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.registerBeanDefinition("indicator", definition);
		assertThat(beans.getBeanNamesForType(HealthContributor.class)).containsExactly("indicator");
	}

	@Test
	void metersCountRequestsAttemptsAndJobs() {
		awaitState(this.queue.enqueue("greet", "Grace"), JobState.SUCCEEDED);
		Polling.await("meters")
			.untilAsserted(() -> assertThat(node.actuator("metrics").path("names")).map(JsonNode::asText)
				.contains("workhorse.enqueue", "workhorse.handler", "workhorse.jobs", "workhorse.attempt"));
	}

	@Test
	void workerConnectsWithRotatedCredentials() throws Exception {
		String next = database.name() + "_next";
		JdbcTemplate admin = shop.getBean(JdbcTemplate.class);
		admin.execute("create role %s login password 'next'".formatted(next));
		try (HikariDataSource application = new HikariDataSource()) {
			application.setJdbcUrl(database.jdbcUrl().replaceFirst("\\?.*", ""));
			application.setCredentials(Credentials.of(database.username(), database.password()));
			try (WorkerConnections connections = WorkerConnections.of(application,
					shop.getBean(WorkhorseProperties.class).worker())) {
				HikariDataSource worker = (HikariDataSource) connections.dataSource();
				assertThat(currentUser(worker)).isEqualTo(database.username());
				application.setCredentials(Credentials.of(next, "next"));
				Polling.await("a connection of the next user").until(() -> {
					worker.getHikariPoolMXBean().softEvictConnections();
					return currentUser(worker);
				}, next::equals);
			}
		}
		finally {
			admin.execute("drop role " + next);
		}
	}

	private static String currentUser(DataSource dataSource) {
		return new JdbcTemplate(dataSource).queryForObject("select current_user", String.class);
	}

	private static String ship(String key, String number) {
		return node.post("/shipments", "{\"number\": \"%s\"}".formatted(number),
				(headers) -> headers.set("Idempotency-Key", key));
	}

	private static List<String> shipped() {
		return shop.getBean(JdbcTemplate.class).queryForList("select number from shipment", String.class);
	}

	private static void awaitState(UUID job, JobState state) {
		Polling.await("job " + state)
			.until(() -> shop.getBean(Jobs.class).find(job).orElseThrow().state(), state::equals);
	}

}
