package dev.workhorse.docs;

import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.actuate.JobStoreDescriptor;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.liquibase.autoconfigure.LiquibaseAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs what the README and the page about handlers show.
 */
class SpringDocsIntegrationTests {

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	private static ConfigurableApplicationContext context;

	@BeforeAll
	static void start() {
		context = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run("--spring.datasource.url=" + database.jdbcUrl(), "--spring.flyway.enabled=false",
					"--spring.liquibase.enabled=false", "--spring.main.banner-mode=off");
	}

	@AfterAll
	static void stop() {
		context.close();
	}

	@Test
	void firstJobRunsOnceAndAFailedOneIsTriedAgain() {
		Customers customers = context.getBean(Customers.class);
		UUID welcome = customers.register("ada");
		assertThat(customers.register("ada")).isEqualTo(welcome);
		assertThat(finished(welcome).state()).isEqualTo(JobState.SUCCEEDED);
		UUID failing = customers.register("nobody");
		Polling.await("the first failure").until(() -> !job(failing).errors().isEmpty());
		assertThat(job(failing).state()).isEqualTo(JobState.SCHEDULED);
	}

	@Test
	void jobsThatWereMovedFromOtherSchedulersRun() {
		context.getBean(Reports.class).request(7);
		assertThat(finished(context.getBean(Queue.class).enqueue(new Reports.SendReport(7))).state())
			.isEqualTo(JobState.SUCCEEDED);
		assertThat(context.getBean(RecurringJobs.class).find("reports.daily")).isPresent();
	}

	@Test
	void redeliveryGetsTheOriginalJob() {
		GitHubWebhooks webhooks = context.getBean(GitHubWebhooks.class);
		GitHubWebhooks.Push push = new GitHubWebhooks.Push("refs/heads/main", "c0ffee");
		EnqueueResult first = webhooks.receive("72d3162e", push);
		EnqueueResult again = webhooks.receive("72d3162e", push);
		assertThat(first.outcome()).isEqualTo(EnqueueOutcome.ACCEPTED);
		assertThat(again).isEqualTo(new EnqueueResult(first.jobId(), EnqueueOutcome.REPLAYED));
		assertThat(context.getBean(JsonMapper.class).writeValueAsString(again))
			.isEqualTo("{\"jobId\":\"%s\",\"outcome\":\"REPLAYED\",\"reason\":null}".formatted(first.jobId()));
		assertThat(finished(first.jobId()).state()).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void handlerIsGivenThePayloadAndTheContext() {
		UUID job = enqueue("invoice.capture", "10");
		JobDetails details = finished(job);
		assertThat(details.state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(details.result()).contains("charged");
		assertThat(RecordedPayments.calls).contains("charge %s 10".formatted(job));
	}

	@Test
	void jobOfAServiceCommitsWithItsTransaction() {
		JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
		jdbc.execute("create table invoice (id bigint primary key, state text not null)");
		jdbc.update("insert into invoice values (1, 'new')");
		new ApplicationContextRunner()
			.withPropertyValues("spring.datasource.url=" + database.jdbcUrl(), "workhorse.schema.name=service")
			.withUserConfiguration(ServiceApplication.class)
			.run((service) -> {
				InvoiceService invoices = service.getBean(InvoiceService.class);
				assertThat(invoices.approve(1)).isEqualTo(invoices.approve(1));
				Polling.await("the capture")
					.until(() -> "captured"
						.equals(jdbc.queryForObject("select state from invoice where id = 1", String.class)));
			});
	}

	@Test
	void payloadNamesTheJobAndItsKey() {
		TypedInvoices invoices = context.getBean(TypedInvoices.class);
		UUID job = invoices.remind(4711, BigDecimal.TEN);
		assertThat(invoices.remind(4711, BigDecimal.TEN)).isEqualTo(job);
		assertThat(finished(job).result()).isEqualTo("\"reminded of 10\"");
	}

	@Test
	void permanentFailureIsNotRetried() {
		JobDetails details = finished(enqueue("invoice.refund", "0"));
		assertThat(details.state()).isEqualTo(JobState.FAILED);
		assertThat(details.attempt()).isOne();
	}

	@Test
	void attributesOfTheHandlerAreUsed() {
		assertThat(finished(enqueue("invoice.mail", "1")).state()).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void transactionalHandlerBooksAndAsksForTheMail() {
		JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
		jdbc.execute("create table account (id text primary key, balance numeric not null)");
		jdbc.update("insert into account values ('A-1', 5)");
		UUID job = context.getBean(Queue.class)
			.enqueue("payment.book", new PaymentBookings.Payment("A-1", BigDecimal.TEN));
		assertThat(finished(job).state()).isEqualTo(JobState.SUCCEEDED);
		assertThat(jdbc.queryForObject("select balance from account", Integer.class)).isEqualTo(15);
		Polling.await("the mail").until(() -> RecordedPayments.calls.contains("mail A-1"));
	}

	@Test
	void referenceNamesTheFieldsOfTheEndpoint() {
		for (RecordComponent field : JobStoreDescriptor.class.getRecordComponents()) {
			assertThat(endpointRow(field.getName())).isNotEmpty();
		}
	}

	private static String endpointRow(String name) {
		return Book.read(Book.root().resolve("docs/reference/endpoint.md"))
			.lines()
			.filter((line) -> line.startsWith("| `" + name + "` |"))
			.findFirst()
			.orElseThrow(() -> new AssertionError("docs/reference/endpoint.md says nothing of " + name));
	}

	private static UUID enqueue(String type, String amount) {
		return context.getBean(Queue.class).enqueue(type, new InvoiceHandlers.Invoice("4711", new BigDecimal(amount)));
	}

	private static JobDetails finished(UUID id) {
		return Polling.await("job %s to finish".formatted(id))
			.until(() -> job(id), (details) -> details.state().isFinished());
	}

	private static JobDetails job(UUID id) {
		return context.getBean(Jobs.class).find(id).orElseThrow();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Customers.class, GitHubWebhooks.class, InvoiceHandlers.class, PaymentBookings.class,
			RecordedPayments.class, Reports.class, TypedInvoices.class })
	static class Application {

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = { LiquibaseAutoConfiguration.class, FlywayAutoConfiguration.class })
	@Import(InvoiceService.class)
	static class ServiceApplication {

	}

	static class RecordedPayments implements Payments {

		static final List<String> calls = new CopyOnWriteArrayList<>();

		@Override
		public InvoiceHandlers.Receipt charge(UUID idempotencyKey, BigDecimal amount) {
			calls.add("charge %s %s".formatted(idempotencyKey, amount));
			return new InvoiceHandlers.Receipt("charged");
		}

		@Override
		public void refund(UUID idempotencyKey, BigDecimal amount) {
			calls.add("refund %s %s".formatted(idempotencyKey, amount));
		}

		@Override
		public void mail(String number) {
			calls.add("mail " + number);
		}

		@Override
		public boolean isBusy() {
			return false;
		}

	}

}
