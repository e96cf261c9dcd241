package dev.workhorse.docs;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.docs.TenantApplication.Booked;
import dev.workhorse.docs.TenantApplication.SendInvoice;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.KeyLimit;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJob;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Closes an account as {@code docs/learning/tenants.md} does, with real workers.
 */
@Tag(Kind.DOCS)
class ClosedAccountDocsIntegrationTests {

	private static final Audit AUDIT = new Audit("ada", "Ticket 17");

	private static final Recurrence RARELY = Recurrence.cron("0 0 0 29 2 *");

	private final TestDatabase database = TestJobStore.migratedDatabase();

	private final ConfigurableApplicationContext context = TenantApplication.start(this.database);

	private final Jobs jobs = this.context.getBean(Jobs.class);

	private final RecurringJobs schedules = this.context.getBean(RecurringJobs.class);

	private final JdbcTemplate jdbc = this.context.getBean(JdbcTemplate.class);

	@AfterEach
	void stop() {
		this.context.close();
		this.database.close();
	}

	@Test
	void nothingOfTheTenantIsLeftAndEveryJobOfSimilarKeysRunsOnce() {
		for (String tenant : List.of("acme", "acme-eu", "Acme")) {
			TestJobStore.awaitState(this.context, TenantApplication.asTenant(tenant, () -> startPausedWork(tenant)),
					JobState.WAITING);
			Polling.await("the jobs of " + tenant).until(() -> jobsOf(tenant).size() == 5);
		}
		IntStream.range(0, 101)
			.forEach((number) -> this.schedules.put("report-" + number, "plain", 5, RARELY.concurrencyKey("acme")));

		Accounts accounts = new Accounts(this.jobs, this.schedules);
		accounts.close("acme", AUDIT);

		assertThat(jobsOf("acme")).isEmpty();
		assertThat(this.schedules.list(null, 10).items()).map(RecurringJob::name)
			.containsExactlyInAnyOrder("digest-acme-eu", "digest-Acme");
		assertThat(this.jobs.partPauses().list()).hasSize(4)
			.noneMatch((pause) -> "acme".equals(pause.part().concurrencyKey()));
		accounts.close("acme", AUDIT);
		for (String tenant : List.of("acme-eu", "Acme")) {
			this.context.getBean(Suspensions.class).reinstate(tenant);
			Polling.await("the jobs of " + tenant)
				.untilAsserted(() -> assertThat(jobsOf(tenant)).hasSize(5).containsOnly(JobState.SUCCEEDED));
			assertThat(done(tenant)).containsExactlyInAnyOrder(1, 2, 3, 4);
		}
		assertThat(done("acme")).isEmpty();
	}

	@ParameterizedTest
	@EnumSource(names = { "SUCCEEDED", "READY", "SCHEDULED" })
	void redeliveryDoesNotBringTheDataBack(JobState state) {
		if (state == JobState.READY) {
			this.jobs.partPauses().pause(QueuePart.ofKey("default", "acme"), AUDIT);
		}
		Queue queue = this.context.getBean(Queue.class);
		SendInvoice invoice = new SendInvoice("acme", 70);
		EnqueueOptions options = (state == JobState.SCHEDULED) ? EnqueueOptions.defaults().delay(Duration.ofDays(1))
				: EnqueueOptions.defaults();
		UUID job = queue.enqueue(invoice, options);
		TestJobStore.awaitState(this.context, job, state);
		assertThat(storedJobs()).singleElement().asString().contains("acme");

		new Accounts(this.jobs, this.schedules).close("acme", AUDIT);
		EnqueueResult redelivery = queue.enqueueWithResult(invoice, options);

		assertThat(redelivery).isEqualTo(new EnqueueResult(job, EnqueueOutcome.REPLAYED));
		assertThat(storedJobs()).singleElement().asString().doesNotContain("acme");
		assertThat(jobsOf("acme")).isEmpty();
		assertThat(done("acme")).hasSize((state == JobState.SUCCEEDED) ? 1 : 0);
	}

	@Test
	void limitsOfTheTenantAreRemovedFromAllQueues() {
		KeyLimit limit = KeyLimit.none().withConcurrency(2);
		for (String tenant : List.of("acme", "acme-eu")) {
			this.jobs.keyLimits().set("reports", tenant, limit, AUDIT);
			this.jobs.keyLimits().override("reports", tenant, limit, AUDIT);
			this.jobs.keyLimits().set("exports", tenant, limit, AUDIT);
			this.jobs.keyLimits().override("default", tenant, limit, AUDIT);
		}
		new Accounts(this.jobs, this.schedules).close("acme", AUDIT);
		assertThat(this.jdbc.queryForList("select concurrency_key from workhorse.key_limit", String.class))
			.containsExactly("acme-eu", "acme-eu", "acme-eu");
	}

	@Test
	void scheduleForAllTenantsStays() {
		this.schedules.put("nightly", "invoice.send-all", null, RARELY);
		this.schedules.runNow("nightly", AUDIT);
		Polling.await("the invoices").until(() -> jobsOf("globex").contains(JobState.SUCCEEDED));
		new Accounts(this.jobs, this.schedules).close("acme", AUDIT);
		assertThat(jobsOf("acme")).isEmpty();
		assertThat(jobsOf("globex")).hasSize(1);
		assertThat(this.schedules.find("nightly")).isPresent();
	}

	private UUID startPausedWork(String tenant) {
		List.of("default", "accounts")
			.forEach((queue) -> this.jobs.partPauses().pause(QueuePart.ofKey(queue, tenant), AUDIT));
		this.context.publishEvent(new Booked(1));
		this.context.getBean(Conductor.class).emit("booked", new Booked(2));
		this.schedules.put("digest-" + tenant, "plain", 3, RARELY);
		this.schedules.runNow("digest-" + tenant, AUDIT);
		return this.context.getBean(Queue.class).enqueue("parent", 4, EnqueueOptions.defaults().queue("reports"));
	}

	private List<JobState> jobsOf(String tenant) {
		return this.jobs.stream(JobSearch.all().withConcurrencyKey(tenant)).map(SearchHit::state).toList();
	}

	private List<String> storedJobs() {
		return this.jdbc.queryForList("select cast(job as text) from workhorse.job", String.class);
	}

	private List<Integer> done(String tenant) {
		return this.jdbc.queryForList("select number from done where tenant = ?", Integer.class, tenant);
	}

}
