package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import com.fasterxml.jackson.databind.JsonNode;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.view.JobCatalog;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Finds invoices in every state, behind 10,500 newer runs of one schedule.
 */
@Tag(Kind.BROWSER)
class FindJobsPageIntegrationTests {

	@RegisterExtension
	static final PageFixture page = new PageFixture(Shop.class, "workhorse.worker.queues.billing.concurrency=2");

	private static final Audit ADA = new Audit("ada", "ticket 4711");

	private static final Duration HOUR = Duration.ofHours(1);

	@BeforeAll
	static void fillTheStore() {
		Queue queue = page.bean(Queue.class);
		OperatorJobs jobs = page.bean(OperatorJobs.class);
		UUID erased = invoice(1, "send", EnqueueOptions.idempotencyKey("mia@example.org-2031-000001").tags("mia"));
		invoice(2, "send", EnqueueOptions.defaults());
		invoice(3, "reject", EnqueueOptions.defaults());
		invoice(4, "fail", EnqueueOptions.defaults().retryPolicy(RetryPolicy.fixed(HOUR)));
		invoice(5, "approve", EnqueueOptions.defaults().tags("customer:acme"));
		invoice(6, "send", EnqueueOptions.defaults().delay(HOUR.multipliedBy(5)));
		invoice(7, "hang", EnqueueOptions.defaults());
		Polling.await("each invoice in its state").until(() -> {
			JobCatalog.Counts counts = jobs.catalog().count(SearchCriteria.ALL);
			return counts.in(JobState.READY).jobs() == 0 && counts.in(JobState.RUNNING).jobs() == 1;
		});
		jobs.erase(JobSearch.all().among(List.of(erased)), ADA);
		jobs.pause("billing", ADA);
		invoice(8, "send", EnqueueOptions.idempotencyKey("invoice-2031-000000000008").tags("customer:acme", "eu"));
		queue.enqueue("com.example.marketing.campaigns.SpringNewsletterForReturningCustomers",
				Map.of("to", "a-very-long-address-of-a-customer@mail.some-company.example.org"),
				EnqueueOptions.defaults()
					.queue("marketing-newsletters-low-priority")
					.tags("campaign:" + "spring".repeat(9)));
		addRuns("stock", 10_500, 1);
	}

	/**
	 * Store finished runs. The 17th and the 18th have failed.
	 * @param direction 1 for runs after now, and -1 for runs before all other jobs
	 */
	private static void addRuns(String schedule, int count, int direction) {
		new JdbcTemplate(page.bean(DataSource.class)).update(
				"""
						with run as (
						  select n in (17, 18) as failed, cast(
						    lpad(to_hex(cast(extract(epoch from now()) * 1000 as bigint) + ? + ? * n), 12, '0') || lpad('', 20, '0')
						    as uuid
						  ) as id
						  from generate_series(1, ?) as n
						),
						job as (
						  insert into workhorse.job (id, queue, type, payload, priority, options, created_at, occurrence)
						  select id, 'default', 'stock.poll', '{}', 0, '{}', now(), jsonb_build_object('name', ?, 'planned', now())
						  from run
						)
						insert into workhorse.job_outcome (job_id, state, attempt, error, started_at, finished_at)
						select id, case when failed then 'failed' else 'succeeded' end, 1,
						  case when failed then jsonb_build_object('type', 'java.net.ConnectException') end,
						  now() - interval '42 ms', now()
						from run""",
				(direction < 0) ? -HOUR.toMillis() : 0, direction, count, schedule);
	}

	@Test
	void showsTheInvoicesThatAreWaitingInFourClicks() throws Exception {
		Browser browser = page.open("");
		browser.click("Jobs");
		browser.awaitText("waiting to run");
		clickWithMouse(browser, "document.querySelector('[name=q]')");
		assertThat(browser.awaitText("Tags")).contains("archive.yearly", "billing", "customer:acme");
		page.inspect("suggestions");
		clickWithMouse(browser,
				"[...document.querySelectorAll('[role=option]')].find((one) => one.innerText === 'invoice.send')");
		browser.awaitText("8 jobs found.");
		awaitCounts(browser, "all 8", "waiting to run 4", "ready 1", "scheduled 2", "waiting for a step or job 1",
				"running 1", "retrying 1", "succeeded 2", "failed 1", "cancelled 0");
		page.inspect("invoices");
		browser.click("waiting to run");

		assertThat(browser.awaitText("4 jobs found.")).contains("key invo…08", "invoice R-8", "customer:acme",
				"The queue billing is paused", "Attempt 1 failed", "Scheduled for", "Waiting for the signal approved");
		assertThat(texts(browser, ".job-rows .state")).containsExactly("ready", "scheduled", "waiting", "retrying");
		assertThat(texts(browser, ".job-actions button")).containsExactly("Run now…", "Reschedule…", "Change priority…",
				"Move…", "Cancel…", "Remove waiting jobs…");
		page.inspect("waiting-invoices");
		browser.look(390, 664, false);
		assertThat(
				browser.run("document.querySelector('.job-rows tbody tr + tr').getBoundingClientRect().bottom").asInt())
			.as("the end of the second job on a phone")
			.isLessThan(664);
		browser.look(1280, 900, false);
		browser.click("Cancel…");
		assertThat(browser.awaitText("Cancel 4 jobs?")).contains("type invoice.send");
	}

	@Test
	void enterChoosesAFullNameAndAPartOfOneLeadsToIt() throws Exception {
		Browser browser = page.open("jobs");
		browser.fill("Search", "billing");
		Polling.await("the queue").until(() -> texts(browser, "[aria-selected=true]"), List.of("billing")::equals);
		press(browser, "Enter");
		assertThat(browser.awaitText("8 jobs found.")).contains("queue billing");

		browser.fill("Search", "invoice.s");
		browser.click("Search");
		browser.awaitText("Did you mean");
		page.inspect("did-you-mean");
		browser.click("the type invoice.send");
		assertThat(browser.awaitText("8 jobs found.")).contains("type invoice.send", "queue billing");
	}

	@Test
	void foldsTheRunsOfAScheduleAndOffersNoActionOnAllJobs() throws Exception {
		Browser browser = page.open("jobs");
		assertThat(browser.awaitText("10,509 jobs found."))
			.contains("10,498 runs of stock", "2 runs of stock", "ConnectException", "42 ms", " so far",
					"Its data was erased")
			.doesNotContain("mia", "R-1", "Cancel…");
		assertThat(texts(browser, ".job-rows .state")).hasSize(11).startsWith("succeeded", "failed");
		assertThat(texts(browser, ".fold input")).isEmpty();
		Polling.await("the exact count").until(() -> texts(browser, ".state-counts a").contains("succeeded 10,500"));
		page.inspect("folded");
		browser.click("2 runs of stock");
		browser.awaitText("2 jobs found.");
		assertThat(texts(browser, ".job-rows .state")).containsExactly("failed", "failed");

		browser.click("error");
		browser.awaitText("10,000+");
		browser.click("succeeded");
		assertThat(browser.awaitText("50 jobs on this page.")).contains("10,000+").doesNotContain("Cancel…");
	}

	@Test
	void selectionOffersWhatAppliesToItAndLeavesFoldsOut() throws Exception {
		Browser browser = page.open("jobs?state=failed");
		browser.awaitText("3 jobs found.");
		browser.run("document.querySelector('thead [type=checkbox]').click()");
		browser.awaitText("1 selected");
		assertThat(texts(browser, ".job-actions > button")).containsExactly("Run again…", "Start over…", "Dismiss…",
				"Erase data…");
		page.inspect("selected");
		browser.click("Dismiss…");
		assertThat(browser.awaitText("Dismiss 1 job?")).contains("1 selected job");
	}

	@Test
	void keyboardChoosesASuggestionAndEveryOtherCriterionStaysUntilItIsRemoved() throws Exception {
		String from = Instant.now().minus(HOUR).toString().substring(0, 17) + "17.250Z";
		Browser browser = page.open("jobs?everFailed=true&activeFrom=" + from + "&from=" + from);
		browser.awaitText("with a failure");
		browser.click("Filters");
		browser.fill("Search", "BILL");
		Polling.await("the suggestion").until(() -> texts(browser, "[role=option]"), List.of("billing")::equals);
		press(browser, "ArrowDown");
		Polling.await("the option").until(() -> texts(browser, "[aria-selected=true]"), List.of("billing")::equals);
		press(browser, "Enter");
		Polling.await("the queue").until(() -> texts(browser, ".criterion b").contains("billing"));
		browser.awaitText("2 jobs found.");
		assertThat(browser.run("decodeURIComponent(location.hash)").asText())
			.isEqualTo("#/jobs?everFailed=true&activeFrom=" + from + "&from=" + from + "&queue=billing");
		assertThat(browser.run("document.activeElement.name + '=' + document.activeElement.value").asText())
			.isEqualTo("q=");
		page.inspect("filters");
		browser.click("Cancel…");
		assertThat(browser.awaitText("Cancel 1 job?")).contains("active from");
		browser.click("Go back");
		browser.click("with a failure");
		browser.awaitText("8 jobs found.");
		assertThat(browser.run("performance.getEntriesByType('resource').map(({ name }) => name).join()").asText())
			.doesNotContain("BILL");
	}

	@Test
	void pageOfFoldsEndsAfter30000JobsAndEachFoldLeadsToItsOwnRuns() throws Exception {
		addRuns("prices", 19_521, -1);
		try {
			Browser browser = page.open("jobs");
			assertThat(browser.awaitText("30,000 jobs on this page.")).contains("19,489 runs of prices");
			browser.click("Older");
			browser.click("30 runs of prices");
			browser.awaitText("30 jobs found.");
		}
		finally {
			new JdbcTemplate(page.bean(DataSource.class)).update("""
					with run as (delete from workhorse.job where occurrence ->> 'name' = 'prices' returning id)
					delete from workhorse.job_outcome where job_id in (select id from run)""");
		}
	}

	@Test
	void rowsStayWhileSomeAreSelected() throws Exception {
		Browser browser = page.open("jobs?waitingToRun=true");
		browser.awaitText("5 jobs found.");
		browser.run("document.querySelector('tbody [type=checkbox]').click()");
		browser.awaitText("1 selected");
		UUID late = invoice(9, "send", EnqueueOptions.defaults());
		try {
			for (int updates = 0; updates < 2; updates++) {
				List<String> clock = texts(browser, "header .live");
				Polling.await("an update").until(() -> !texts(browser, "header .live").equals(clock));
			}
			assertThat(browser.text()).contains("5 jobs found.");
			browser.click("Clear");
			browser.awaitText("6 jobs found.");
		}
		finally {
			OperatorJobs jobs = page.bean(OperatorJobs.class);
			jobs.completeBulk(jobs.prepareBulk(BulkAction.purge(), JobSearch.all().among(List.of(late))).id(), ADA);
		}
	}

	@Test
	void emptyPeriodPointsToRetention() throws Exception {
		assertThat(page.open("jobs?type=invoice.send&activeUntil=2020-01-01T00:00:00Z").awaitText("No jobs found."))
			.contains("Retention may have removed");
	}

	// A script's click would not move the focus, which closes the suggestions.
	private static void clickWithMouse(Browser browser, String element) throws Exception {
		JsonNode box = browser.run(element + ".getBoundingClientRect().toJSON()");
		for (String type : List.of("mousePressed", "mouseReleased")) {
			browser.call("Input.dispatchMouseEvent", Map.of("type", type, "button", "left", "clickCount", 1, "x",
					box.path("x").asInt() + 10, "y", box.path("y").asInt() + 10));
		}
	}

	private static void press(Browser browser, String key) throws Exception {
		browser.call("Input.dispatchKeyEvent", Map.of("type", "keyDown", "key", key));
	}

	private static void awaitCounts(Browser browser, String... counts) {
		Polling.await("the counts").until(() -> texts(browser, ".state-counts a"), List.of(counts)::equals);
	}

	private static List<String> texts(Browser browser, String selector) throws Exception {
		return browser
			.run("[...document.querySelectorAll('%s')].map((one) => one.textContent.trim())".formatted(selector))
			.valueStream()
			.map(JsonNode::asText)
			.toList();
	}

	private static UUID invoice(int number, String step, EnqueueOptions options) {
		return page.bean(Queue.class)
			.enqueue("invoice.send", Map.of("invoice", "R-" + number, "cents", number * 1999, "step", step),
					options.queue("billing"));
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		@Bean
		WorkhorseCustomizer handlers() {
			return (builder) -> builder
				.handler(HandlerDefinition.of("archive.yearly", Object.class, (year, job) -> null))
				.handler(HandlerDefinition.of("invoice.send", Map.class,
						(invoice, job) -> switch ((String) invoice.get("step")) {
							case "reject" -> throw new PermanentFailureException("no address");
							case "fail" -> throw new IllegalStateException("The mail server is down");
							case "approve" -> job.awaitSignal("approved", String.class, HOUR);
							case "hang" -> new CountDownLatch(1).await(1, TimeUnit.HOURS);
							default -> "sent";
						}));
		}

	}

}
