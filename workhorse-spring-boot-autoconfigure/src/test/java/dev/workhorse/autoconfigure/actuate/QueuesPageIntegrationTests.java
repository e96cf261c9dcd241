package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.PartPause;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Finds out under Queues who fills a queue, and acts from its row. The application masks
 * values that begin with "secret".
 */
@Tag(Kind.BROWSER)
class QueuesPageIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(WebNode.class, "workhorse.worker.enabled=false");

	private static final Audit AUDIT = new Audit("bob", "maintenance");

	private final Jobs jobs = page.bean(Jobs.class);

	private final Browser browser = page.browser();

	private final Deployment workers = new Deployment(page.bean(DataSource.class));

	private final CountDownLatch finish = new CountDownLatch(1);

	@AfterEach
	void stopWorkers() throws Exception {
		this.browser.open("about:blank");
		this.finish.countDown();
		this.workers.close();
	}

	@Test
	void elevenQueuesShowTheirSlotsBacklogLimitsPausesAndLargestShares() throws Exception {
		serve("default", "exports", "imports", "ledger", "mail", "payments", "pdf", "reports", "search", "webhooks");
		for (int i = 0; i < 2; i++) {
			TestJobStore.awaitState(page.context(), enqueue("imports", "import.row", "globex"), JobState.RUNNING);
		}
		TestJobStore.awaitState(page.context(), enqueue("mail", "mail.send", "acme"), JobState.SCHEDULED);
		this.jobs.pause("imports", AUDIT);
		Stream.of("globex", "globex", "globex", "acme").forEach((key) -> enqueue("imports", "import.row", key));
		enqueue("unserved".repeat(6), "long".repeat(15), "customer".repeat(20));
		this.jobs.overrideLimits("mail", QueueLimits.none().withRate(600, Duration.ofMinutes(1)), AUDIT);
		Stream
			.of(QueuePart.ofType("webhooks", "ping"), QueuePart.ofKey("webhooks", "acme"),
					QueuePart.ofTypeAndKey("webhooks", "push", "acme"))
			.forEach((part) -> this.jobs.partPauses().pause(part, AUDIT));

		page.open("overview").awaitText("webhooks 1 type and 1 key paused");
		this.browser.look(390, 900, true);
		this.browser.run("document.querySelector('.paused-parts').scrollIntoView()");
		page.inspect("overview-paused-parts");
		this.browser.click("Queues");
		this.browser.awaitText("11 queues.");
		assertThat(names()).startsWith("imports", "webhooks", "default");
		assertThat(row("imports")).contains("2 of 2 slots busy", "4 ready, oldest", "by bob: maintenance",
				"Ready: import.row (100%), key globex (75%)", "Running: import.row (100%), key globex (100%)");
		assertThat(row("mail")).contains("0 of 2 slots busy", "0 ready, 1 to retry later",
				"Total rate 600 per minute override");
		assertThat(row("webhooks")).contains("1 type and 1 key paused");
		assertThat(row("unserved".repeat(6))).contains("no node");
		page.inspect("queues");
		for (String summary : List.of("Ready: import", "Ready: long", "Types and keys")) {
			this.browser.click(summary);
		}
		this.browser.awaitText("push with the key acme");
		page.inspect("queues-unfolded");
		this.browser.click("2 of 2 slots busy");
		this.browser.awaitText("2 jobs found.");
	}

	@Test
	void maskedKeyLeadsToExactlyItsJobsAndAnActionReachesNoOthers() throws Exception {
		enqueue("imports", "import.row", "secret");
		enqueue("imports", "import.file", "secret");
		List<UUID> others = List.of(enqueue("imports", "import.row", "secret 2"), enqueue("mail", "mail", "secret"));
		page.open("queues").click("Ready: import");
		assertThat(this.browser.awaitText("Pause key…")).doesNotContain("secret");
		this.browser.click("key ******");
		this.browser.awaitText("2 jobs found.");
		this.browser.awaitText("concurrency key ****** of job");
		assertThat(this.browser.run("location.href").asText()).doesNotContain("secret");
		page.inspect("jobs-of-a-key");
		this.browser.click("Remove waiting jobs…");
		page.confirm("Remove 2 jobs");
		this.browser.awaitText("2 jobs removed.");
		this.browser.click("Close");
		assertThat(this.browser.awaitText("not erased or removed")).doesNotContain("All matching jobs");
		assertThat(others).allMatch((id) -> this.jobs.find(id).orElseThrow().state() == JobState.READY);
		this.browser.open("about:blank");
		assertThat(this.browser.takeComplaints()).allMatch((complaint) -> complaint.matches("(?s).*40[04].*"));
	}

	@Test
	void onlySelectedJobsOfAKeyCanBeErased() throws Exception {
		UUID job = enqueue("imports", "import.row", "acme");
		assertThat(page.open("jobs?q=acme&keyOf=" + job).awaitText("All matching jobs")).doesNotContain("Erase data…");
		this.browser.run("document.querySelector('tbody [type=checkbox]').click()");
		this.browser.click("Erase data…");
		this.browser.awaitText("Erase 1 job");
	}

	@Test
	void rowPausesAndResumesAMaskedKeyAndPausesAType() throws Exception {
		enqueue("imports", "import.row", "secret");
		page.open("queues").click("Ready:");
		this.browser.click("Pause key…");
		this.browser.awaitText("The key ****** in the queue imports");
		confirmPause(QueuePart.ofKey("imports", "secret"));
		assertThat(this.browser.awaitText("1 key paused")).doesNotContain("secret");
		this.browser.click("Resume…");
		page.confirmWithoutReason("Resume");
		this.browser.awaitText("Resumed this key in imports.");
		this.browser.click("Pause type…");
		confirmPause(QueuePart.ofType("imports", "import.row"));
		this.browser.click("1 type paused");
		this.browser.awaitText("1 pause, latest first.");
	}

	@Test
	void rowPausesResumesAndLimitsItsQueue() throws Exception {
		serve("default");
		page.open("queues").click("Pause…");
		page.confirm("Pause");
		this.browser.awaitText("by ada: ticket 4711");
		this.browser.click("Resume…");
		page.confirmWithoutReason("Resume");
		this.browser.awaitText("default was resumed.");
		this.browser.click("Limits…");
		this.browser.fill("Concurrency per node", "7");
		this.browser.fill("Concurrency per key", "3");
		page.confirm("Apply");
		assertThat(this.browser.awaitText("0 of 7 slots busy")).contains("Concurrency per key 3 override");
	}

	@Test
	void hundredsOfQueuesComeInPagesWithALongWaitFirstAndCanBeFiltered() throws Exception {
		enqueue("tenant-late", "import.row", "acme");
		this.workers.pass(Duration.ofSeconds(30));
		insertJobs(300, "'tenant-' || (100 + i)");
		page.open("queues").awaitText("301 queues.");
		assertThat(names()).hasSize(25).startsWith("tenant-late", "tenant-101").endsWith("tenant-124");
		page.inspect("queues-many");
		this.browser.click("Next");
		Polling.await("the second page").until(() -> names().get(0), "tenant-125"::equals);
		this.browser.fill("Name contains", "NT-40");
		this.browser.click("Filter");
		this.browser.awaitText("1 queue.");
		assertThat(names()).containsExactly("tenant-400");
	}

	@Test
	void sharesOfALongBacklogSayThatTheyAreASample() throws Exception {
		insertJobs(6_000, "'imports'");
		page.open("queues").click("Ready (sample):");
		assertThat(this.browser.awaitText("From a sample of")).contains("6,000 ready", "Not listed: 15 more keys.");
		page.inspect("queues-sample");
	}

	private void serve(String... queues) {
		HandlerDefinition handler = HandlerDefinition.of("import.row", Integer.class, (payload, job) -> {
			this.finish.await();
			return null;
		});
		HandlerDefinition failing = HandlerDefinition.of("mail.send", Integer.class, (payload, job) -> {
			throw new IllegalStateException("The provider is down");
		});
		this.workers.add(List.of(handler, failing),
				Stream.of(queues).map("workhorse.worker.queues.%s.concurrency=2"::formatted).toArray(String[]::new));
	}

	private static UUID enqueue(String queue, String type, String key) {
		return page.bean(Queue.class).enqueue(type, 1, EnqueueOptions.defaults().queue(queue).concurrencyKey(key));
	}

	private static void insertJobs(int count, String queueExpression) {
		page.bean(JdbcTemplate.class)
			.update("""
					with job as (
					  insert into workhorse.job (id, queue, type, concurrency_key, payload, priority, options, created_at)
					  select gen_random_uuid(), %s, 'import.row', 'customer ' || mod(i, 20), '1', 0, '{}', workhorse.clock()
					  from generate_series(1, ?) as i
					  returning *
					)
					insert into workhorse.job_run (job_id, queue, type, concurrency_key, priority, state, run_at, attempt, fence)
					select id, queue, type, concurrency_key, 0, 'ready', created_at, 0, 0 from job"""
				.formatted(queueExpression), count);
	}

	private void confirmPause(QueuePart expected) throws Exception {
		page.confirm("Pause");
		this.browser.awaitText("The jobs are paused");
		this.browser.click("Close");
		assertThat(this.jobs.partPauses().list()).extracting(PartPause::part).containsExactly(expected);
	}

	private List<String> names() throws Exception {
		return this.browser
			.run("[...document.querySelectorAll('.queues > li')].map((row) => ({ name: row.ariaLabel }))")
			.findValuesAsText("name");
	}

	private String row(String queue) throws Exception {
		return this.browser.run("document.querySelector('.queues > [aria-label=%s]').innerText".formatted(queue))
			.asText();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WebNode {

		@Bean
		SanitizingFunction secrets() {
			return (data) -> (String.valueOf(data.getValue()).startsWith("secret")) ? data.withSanitizedValue() : data;
		}

	}

}
