package dev.workhorse.autoconfigure.actuate;

import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.internal.endpoint.TestRoutes;
import dev.workhorse.autoconfigure.internal.endpoint.route.ValueMasker;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.KeepLog;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * What is this import doing, which jobs failed with a message, and what was the outage?
 */
@Tag(Kind.BROWSER)
class QuestionsPageIntegrationTests {

	@RegisterExtension
	static final PageFixture page = new PageFixture(Shop.class, "workhorse.retention.interval=1h");

	private static final Semaphore nextFile = new Semaphore(0);

	private final Jobs jobs = page.bean(Jobs.class);

	private final Queue queue = page.bean(Queue.class);

	@Test
	void importShowsItsLinesWhileItRunsAndAfterItsSuccess() throws Exception {
		UUID job = this.queue.enqueue("catalog.import", 1);
		Browser browser = page.open("job/" + job);
		try {
			assertThat(browser.awaitText("Imported row 120")).contains("has been running", "last 100 of 121 lines")
				.doesNotContain("hunter2");
			assertThat(browser.run("document.querySelector('.job-log pre').scrollTop").asInt()).isPositive();
			page.inspect("log-running");
		}
		finally {
			nextFile.release();
		}
		// The page reads the state, the log and the timeline in this order, so only the
		// state shows that all three are final.
		assertThat(browser.awaitText("catalog.import succeeded")).contains("Attempt 1 succeeded", "Import complete");
	}

	@Test
	void linesOfAFailureAreShownOnceWithItsError() throws Exception {
		UUID job = await(JobState.FAILED, this.queue.enqueue("crm.sync", "Down"));
		assertThat(page.open("job/" + job).awaitText("Calling the CRM")).containsOnlyOnce("Calling the CRM");
	}

	@Test
	void searchLeadsToTheJobsWithAnErrorMessageAndActsOnThem() throws Exception {
		await(JobState.FAILED, this.queue.enqueue("crm.sync", "429"));
		await(JobState.FAILED, this.queue.enqueue("crm.sync", "403"));
		await(JobState.FAILED, this.queue.enqueue("crm.sync", "secret"));
		await(JobState.FAILED, this.queue.enqueue("crm.sync", "Down"));
		Browser browser = page.open("jobs");
		browser.awaitText("crm.sync");
		browser.fill("Search", "quota exceeded");
		browser.click("Search");
		assertThat(browser.awaitText("Show 2 jobs with this text in an error message")).contains("No jobs found");
		page.inspect("error-search-offer");
		browser.click("Show 2 jobs");
		assertThat(browser.awaitText("2 jobs found")).contains("in error messages", "error message matches")
			.doesNotContain("Erase data");
		page.inspect("error-search");
		browser.click("Dismiss…");
		browser.awaitText("Dismiss 2 jobs?");
		browser.click("Go back");
		browser.run("document.querySelector('tbody [type=checkbox]').click()");
		browser.click("Erase data…");
		browser.awaitText("Erase 1 job?");
	}

	@Test
	void thoseWhoMayNotSeeValuesGetNoLinesAndNoSearchInErrors() {
		UUID job = await(JobState.FAILED, this.queue.enqueue("crm.sync", "Down"));
		Workhorse workhorse = page.bean(Workhorse.class);
		ValueMasker hidden = new ValueMasker(List.of(), false);
		assertThat(new JsonMapper().valueToTree(TestRoutes.get(workhorse, hidden, "diagnoses/" + job)).at("/log/lines"))
			.hasToString("[\"******\"]");
		assertThatExceptionOfType(InvalidEndpointRequestException.class)
			.isThrownBy(() -> TestRoutes.get(workhorse, hidden, "search", Map.of("q", "down", "onlyInErrors", "true")))
			.withMessageContaining("show-values");
	}

	@Test
	void historyNamesTheErrorsOfJobsThatRetentionHasRemoved() throws Exception {
		UUID job = await(JobState.SUCCEEDED, this.queue.enqueue("invoice.capture", 1));
		Polling.await("its removal").until(() -> {
			new Maintenance(page.bean(DataSource.class), "workhorse", RetentionSettings.DEFAULTS).run();
			return this.jobs.find(job).isEmpty();
		});
		Browser browser = page.open("overview?last=7d");
		assertThat(browser.awaitText("2 × UncheckedIOException caused by ConnectException"))
			.contains("jobs that retention has removed")
			.doesNotContain("Connection refused");
		page.inspect("history-errors");
		browser.run("document.querySelector('[aria-label=\"2 failed attempts, invoice.capture\"]').click()");
		assertThat(browser.awaitText("Retention has removed the jobs of this period"))
			.contains("2 × UncheckedIOException caused by ConnectException");
		page.inspect("history-removed");
	}

	@Test
	void searchWithoutAResultOffersNoErasure() throws Exception {
		Browser browser = page.open("jobs?tag=customer:nobody");
		browser.awaitText("No jobs found");
		Polling.await("the count of the erasure")
			.until(() -> browser
				.run("performance.getEntriesByType('resource').some(({ name }) => name.includes('bulk-actions/'))")
				.asBoolean());
		assertThat(browser.text()).doesNotContain("Erase data");
	}

	@Test
	void rowOmitsAKeyThatIsOnlyBullets() throws Exception {
		this.queue.enqueue("keyed", 1, EnqueueOptions.idempotencyKey("short"));
		this.queue.enqueue("keyed", 2, EnqueueOptions.idempotencyKey("order-4711-of-customer-7"));
		assertThat(page.open("jobs?type=keyed").awaitText("2 jobs found")).contains("key orde").doesNotContain("•");
	}

	@Test
	void timeInAPausedQueueIsNoWaitForATurn() throws Exception {
		this.jobs.pause("held", new Audit("ada", "maintenance"));
		UUID job = this.queue.enqueue("crm.sync", "Down", EnqueueOptions.defaults().queue("held"));
		assertThat(page.open("job/" + job).awaitText("Waiting to start")).contains("paused").doesNotContain("its turn");
	}

	private UUID await(JobState state, UUID job) {
		Polling.await(state.label()).until(() -> this.jobs.find(job).orElseThrow().state() == state);
		return job;
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Shop {

		@JobHandler(value = "catalog.import", keepLog = KeepLog.ALWAYS, transactional = true)
		void importCatalog(JobContext job) throws InterruptedException {
			IntStream.rangeClosed(1, 119).forEach((row) -> job.log("Imported row " + row));
			job.log("Signed in with the secret hunter2");
			job.log("Imported row 120");
			nextFile.acquire();
			job.log("Import complete");
		}

		@JobHandler(value = "crm.sync", maxAttempts = 1, keepLog = KeepLog.ALWAYS)
		void sync(String answer, JobContext job) {
			job.log("Calling the CRM");
			throw new IllegalStateException((answer.equals("Down")) ? answer : answer + ": Quota exceeded");
		}

		@JobHandler(value = "invoice.capture", retryPolicy = "fixed:PT0.01S", succeededRetention = "PT0S")
		void capture(JobContext job) {
			if (job.attempt() < 3) {
				throw new UncheckedIOException(new ConnectException("Connection refused"));
			}
		}

		@Bean
		SanitizingFunction secrets() {
			return (data) -> (data.getKey().startsWith("error.") && String.valueOf(data.getValue()).contains("secret"))
					? data.withSanitizedValue() : data;
		}

	}

}
