package dev.workhorse.autoconfigure.actuate;

import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.internal.endpoint.TestRoutes;
import dev.workhorse.autoconfigure.internal.endpoint.route.ValueMasker;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.release.Release;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Somebody on call finds out what is wrong, using only visible controls.
 */
@Tag(Kind.BROWSER)
class IncidentPageIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(Shop.class, "workhorse.attempt-log.level=warn",
			"logging.level.shop=info", "workhorse.worker.name=shop-7f9c", "workhorse.metrics.interval=1s",
			"workhorse.worker.queues.exports.concurrency-per-key=1");

	private final Queue queue = page.bean(Queue.class);

	private final OperatorJobs jobs = page.bean(OperatorJobs.class);

	private final JdbcTemplate jdbc = page.bean(JdbcTemplate.class);

	@BeforeEach
	void removeAllJobs() {
		List.of("job_run", "job_outcome", "job_event", "checkpoint", "job_wait", "job")
			.forEach((table) -> this.jdbc.update("delete from workhorse." + table));
		page.bean(Shop.class).down = true;
	}

	@Test
	void providerOutageShowsOnTheOverviewAndEndsWithRetryAllNow() throws Exception {
		this.queue.enqueueAll(IntStream.range(0, 300)
			.mapToObj((contact) -> new EnqueueRequest("crm.sync", contact, EnqueueOptions.defaults()))
			.toList());
		UUID tomorrow = this.queue.enqueue("crm.sync", 300, EnqueueOptions.defaults().delay(Duration.ofDays(1)));
		awaitRetryingGauge(300);

		Browser browser = page.open("overview");
		assertThat(browser.awaitText("300 × crm.sync are being retried")).contains("One issue needs attention",
				"UncheckedIOException caused by ConnectException: The CRM does not answer");
		assertThat(page.unfoldIssues()).contains("300 failed attempts in the last hour");
		page.inspect("incident");
		page.bean(Shop.class).down = false;
		browser.click("Retry all now");
		page.completeBulkAction("Run 300 jobs now");

		awaitRetryingGauge(0);
		browser.awaitText("Everything is on time");
		assertThat(this.jobs.countFinished()).containsEntry(JobState.SUCCEEDED, 300L);
		assertThat(this.jdbc.queryForObject("select count(*) from workhorse.job_event where details ->> 'by' = 'ada'",
				Long.class))
			.isEqualTo(300);
		assertThat(this.jobs.find(tomorrow).orElseThrow().attempt()).isZero();
	}

	@Test
	void postponedJobsShowOnTheOverviewAndEndWithRetryAllNow() throws Exception {
		IntStream.range(0, 10).forEach((contact) -> this.queue.enqueue("crm.export", contact));
		Polling.await("the postponements").until(this.jobs::countAwaitingRetry, Map.of("default", 10L)::equals);

		Browser browser = page.open("overview");
		assertThat(browser.awaitText("10 × crm.export are postponed"))
			.contains("RetryLaterException", "Too many requests", "Each job has been postponed once so far")
			.doesNotContain("failed attempts in the last hour");
		page.bean(Shop.class).down = false;
		page.unfoldIssues();
		browser.click("Retry all now");
		page.completeBulkAction("Run 10 jobs now");
		Polling.await("the jobs")
			.until(() -> this.jobs.countFinished().get(JobState.SUCCEEDED), Long.valueOf(10)::equals);
	}

	@Test
	void rescheduleSaysThatItLeavesOutAWaitingJob() throws Exception {
		UUID waiting = this.queue.enqueue("order.fulfil", 1);
		this.queue.enqueue("order.fulfil", 2, EnqueueOptions.defaults().delay(Duration.ofDays(1)));
		Polling.await("the wait").until(() -> this.jobs.find(waiting).orElseThrow().state(), JobState.WAITING::equals);

		Browser browser = page.open("jobs?type=order.fulfil");
		browser.awaitText("2 jobs found.");
		browser.click("Reschedule…");
		browser.click("Continue");
		assertThat(browser.awaitText("Reschedule 1 job to")).contains("This leaves out 1 matching job");
	}

	@Test
	void oldSnapshotShowsOnTheOverviewInHealthAndInAMeter() throws Exception {
		try (Connection report = page.bean(DataSource.class).getConnection();
				Statement statement = report.createStatement()) {
			statement.execute("begin isolation level repeatable read; set local application_name = report; select 1");
			this.jdbc.update("""
					insert into workhorse.activity (minute, queue, kind, count)
					values (date_trunc('minute', now()) - interval '10 minutes', 'default', 'attempt.succeeded', 1)
					""");
			Browser browser = page.open("overview");
			assertThat(browser.awaitText("Vacuum is held back")).contains("application report", "pg_terminate_backend");
			page.inspect("vacuum");
			HealthIndicator health = page.context().getBean("workhorseHealthContributor", HealthIndicator.class);
			Polling.await("the health details")
				.untilAsserted(() -> assertThat(health.health().getDetails().get("vacuumHeldBackBy")).asString()
					.contains("application report"));
			Gauge held = page.bean(MeterRegistry.class).get("workhorse.vacuum.held").gauge();
			Polling.await("the gauge").until(() -> held.value() > 0);

			statement.execute("commit");
			Polling.await("the gauge").until(() -> held.value() == 0);
		}
	}

	@Test
	void scheduleWhoseRunsKeepFailingShowsSinceWhenOnThePageAndInAMeter() throws Exception {
		RecurringJobs schedules = page.bean(RecurringJobs.class);
		schedules.put("nightly.sync", "crm.sync", null, Recurrence.cron("@yearly"));
		this.jdbc.update(
				"update workhorse.recurring_job set unsuccessful_since = '2020-03-15T12:00Z' where name = 'nightly.sync'");
		Browser browser = page.open("overview");
		browser.awaitText("nightly.sync");
		page.inspect("unsuccessful-overview");
		browser.click("Recurring");
		assertThat(browser.awaitText("no success since")).contains("nightly.sync", "Mar");
		page.inspect("unsuccessful");
		Gauge age = Polling.await("the gauge")
			.until(() -> page.bean(MeterRegistry.class).find("workhorse.recurring.unsuccessful").gauge(),
					Objects::nonNull);
		assertThat(age.value()).isGreaterThan((double) Duration.ofDays(365).toSeconds());
		schedules.remove("nightly.sync");
		Polling.await("the gauge").until(() -> age.value() == 0);
	}

	private static void awaitRetryingGauge(double jobs) {
		Polling.await("the gauge")
			.ignoreExceptions()
			.until(() -> page.bean(MeterRegistry.class)
				.get("workhorse.retrying")
				.tag("type", "crm.sync")
				.gauge()
				.value(), (value) -> value == jobs);
	}

	@Test
	void failureIsFoundByTheNameShownAndHasItsNodeAndLog() throws Exception {
		UUID job = this.queue.enqueue("crm.sync", 4711, EnqueueOptions.defaults().maxAttempts(1));
		TestJobStore.awaitFinished(page.context(), job);

		Browser browser = page.open("overview");
		browser.click("Failed");
		browser.fill("Error", "UncheckedIOException caused by ConnectException");
		browser.click("Filter");
		assertThat(browser.awaitText("Show all")).contains("1 job", "Run 1 again");
		page.inspect("failed");
		browser.click("Jobs");
		Polling.await("the job list").until(() -> !browser.text().contains("By error"));
		browser.click("crm.sync");
		assertThat(browser.awaitText("log of attempt 1, 1 line"))
			.contains("on shop-7f9c", "WARN Crm: No answer for <b>contact 4711</b>")
			.doesNotContain("Sending");
		page.inspect("failure");
		assertThat(masked(job)).contains("\"log\":[\"******\"]").doesNotContain("contact");
	}

	@Test
	void errorNameInTheSearchBoxLeadsToABulkRetry() throws Exception {
		UUID job = failedSync("default");
		page.bean(Shop.class).down = false;
		Browser browser = page.open("jobs");
		browser.fill("Search", "ConnectException");
		browser.click("Search");
		browser.click("as an error name");
		browser.click("Run again…");
		page.confirm("Run 1 job again");
		browser.awaitText("1 job retried.");
		TestJobStore.awaitState(page.context(), job, JobState.SUCCEEDED);
	}

	@Test
	void openingAGroupOfFailuresKeepsTheFilter() throws Exception {
		UUID shown = failedSync("exports");
		UUID other = failedSync("default");
		Browser browser = page.open("failed?queue=exports");
		browser.click("crm.sync");
		Polling.await("the group")
			.until(() -> browser.run("document.querySelector('[name=type]').value").asText(), "crm.sync"::equals);
		assertThat(browser.text()).contains("Run 1 again", shown.toString().substring(24))
			.doesNotContain(other.toString().substring(24));
	}

	private UUID failedSync(String queue) {
		UUID job = this.queue.enqueue("crm.sync", 1, EnqueueOptions.defaults().queue(queue).maxAttempts(1));
		return TestJobStore.awaitState(page.context(), job, JobState.FAILED).id();
	}

	@Test
	void waitingJobLinksToTheJobThatOwnsItsKey() throws Exception {
		UUID first = this.queue.enqueue("export", 1, EnqueueOptions.defaults().queue("exports").concurrencyKey("acme"));
		Polling.await("progress").until(() -> this.jobs.find(first).orElseThrow().progress() != null);
		UUID second = this.queue.enqueue("export", 2,
				EnqueueOptions.defaults().queue("exports").concurrencyKey("acme"));

		Browser browser = page.open("job/" + second);
		browser.awaitText("The key acme has reached the concurrency-per-key of 1 in exports");
		assertThat(masked(second)).doesNotContain("acme");
		browser.click("See a job that holds it");
		assertThat(browser.awaitText("on shop-7f9c")).contains("300 of 1,200");
		assertThat(browser.run("document.querySelector('progress').position").asDouble()).isEqualTo(0.25);
		page.inspect("running");
		browser.run("history.back()");
		browser.awaitText("The key acme");
	}

	@Test
	void waitingJobNamesItsEventAndTimeout() throws Exception {
		UUID job = waitingOrder();
		page.open("job/" + job)
			.awaitText("Waiting for the event order.paid with /customer = \"lovelace\". It times out at");
		assertThat(masked(job)).doesNotContain("lovelace");
		SanitizingFunction customers = SanitizingFunction.sanitizeValue().ifKeyEquals("payload.customer");
		assertThat(get("diagnoses/" + job, new ValueMasker(List.of(customers), true))).contains("/customer")
			.doesNotContain("lovelace");
	}

	@Test
	void parentOfManyChildrenShowsCountsAndFailuresFirst() throws Exception {
		UUID parent = waitingOrder();
		this.jdbc.update(
				"""
						with child as (
						  insert into workhorse.job (id, queue, type, payload, priority, options, created_at, parent_id, child_name)
						  select gen_random_uuid(), 'default', 'row', to_jsonb(n), 0, '{"maxAttempts": 1}', now(), ?, 'row-' || n
						  from generate_series(1, 20000) as n
						  returning id, parent_id, child_name, cast(payload as integer) as n
						), step as (
						  insert into workhorse.checkpoint (job_id, name, seq, child_id, stored_at)
						  select parent_id, child_name, n, id, now() from child
						)
						insert into workhorse.job_outcome (job_id, state, attempt, finished_at, error)
						select id, case when n > 19997 then 'failed' else 'succeeded' end, 1, now(),
						  case when n > 19997 then jsonb_build_object('type', 'shop.InvalidRowException', 'message', 'No price') end
						from child
						""",
				parent);

		Browser browser = page.open("job/" + parent);
		assertThat(browser.awaitText("19,997 of 20,000 succeeded")).contains("3 failed", "Showing 3, failed ones first",
				"InvalidRowException: No price");
		assertThat(browser.run("document.documentElement.scrollHeight").asInt()).isLessThan(2_000);
		assertThat(masked(parent)).hasSizeLessThan(10_000);
		assertThat(get("jobs/" + parent, new ValueMasker(List.of(), true)))
			.contains("\"stepsCapped\":true", "\"timelineCapped\":true")
			.hasSizeLessThan(400_000);
		page.inspect("parent");
		browser.click("row-");
		browser.awaitText("It failed permanently");
	}

	@Test
	void longHistoryShowsItsEndAndSaysSo() throws Exception {
		UUID job = waitingOrder();
		assertThat(masked(job)).doesNotContain("Capped\":true");
		this.jdbc.update(
				"""
						insert into workhorse.checkpoint (job_id, name, seq, value, stored_at)
						select ?, 'page ' || n || '.', n, '1', now() + n * interval '1 millisecond' from generate_series(1, 101) as n
						""",
				job);
		this.jdbc.update("""
				insert into workhorse.job_event (job_id, at, kind, attempt, details)
				select ?, now(), 'attempt-failed', n, '{"type": "Busy"}' from generate_series(1, 26) as n
				""", job);

		assertThat(page.open("job/" + job).awaitText("Showing the latest 100 steps"))
			.contains("Showing the latest 100 entries", "Showing the latest 25 errors", "page 101.")
			.doesNotContain("page 1.");
	}

	@Test
	void groupsSayWhenTheirCountsStopShort() throws Exception {
		this.jdbc.update("""
				with job as (
				  insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
				  select gen_random_uuid(), 'default', type, '1', 0, '{}', now()
				  from generate_series(1, 10001), unnest(array['mail', 'sms']) as type
				  returning id, type
				), run as (
				  insert into workhorse.job_run (job_id, queue, type, state, priority, run_at, attempt)
				  select id, 'default', type, 'scheduled', 0, now() + interval '1 day', 1 from job where type = 'mail'
				), event as (
				  insert into workhorse.job_event (job_id, at, kind, attempt, details)
				  select id, now(), 'attempt-failed', 1, '{"type": "Busy"}' from job where type = 'mail'
				)
				insert into workhorse.job_outcome (job_id, state, attempt, finished_at, error)
				select id, 'failed', 1, now(), '{"type": "Busy"}' from job where type = 'sms'
				""");

		Browser browser = page.open("overview");
		assertThat(browser.awaitText("10,000+ × mail are being retried")).contains("10,000+ × sms failed",
				"Since at least");
		browser.click("Failed");
		browser.awaitText("Only the latest failures were read");
		browser.fill("Type", "mail");
		browser.click("Filter");
		assertThat(browser.awaitText("None among the latest failures")).doesNotContain("No failures need attention");

		// The only recent letter was replaced, and the old ones still need attention.
		this.jdbc.execute("""
				delete from workhorse.job_event;
				delete from workhorse.job_run;
				delete from workhorse.job
				where type = 'mail' and id <> (select id from workhorse.job where type = 'mail' limit 1);
				update workhorse.job set newer_id = gen_random_uuid() where type = 'mail';
				update workhorse.job_outcome set finished_at = now() - interval '2 days';
				insert into workhorse.job_outcome (job_id, state, attempt, finished_at, error)
				select id, 'failed', 1, now(), '{"type": "Busy"}' from workhorse.job where type = 'mail'""");
		browser.click("Overview");
		assertThat(browser.awaitText("One issue needs attention")).contains("10,000+ × sms failed",
				"issues may be missing");
	}

	@Test
	void otherViewsAndDialogsAreAccessibleAndFitAPhone() throws Exception {
		this.queue.enqueue("order.fulfil", 1, EnqueueOptions.idempotency(Idempotency.key("order-4711")));
		page.bean(RecurringJobs.class).put("yearly.report", "report", null, Recurrence.cron("@yearly"));
		Browser browser = page.open("nodes");
		browser.awaitText("alive until");
		browser.awaitText(Release.VERSION);
		page.inspect("nodes");
		browser.click("Recurring");
		browser.awaitText("yearly.report");
		page.inspect("recurring");
		browser.click("Keys");
		browser.awaitText("Release…");
		page.inspect("keys");
		browser.click("Release…");
		browser.awaitText("This cannot be undone.");
		browser.look(390, 900, true);
		browser.assertAccessible();
		assertThat(browser.run("fetch('workhorse/page/libraries.js').then((script) => script.text())").asText())
			.contains("The MIT License", "Apache License");
	}

	private UUID waitingOrder() {
		return TestJobStore.awaitState(page.context(), this.queue.enqueue("order.fulfil", 4711), JobState.WAITING).id();
	}

	private String masked(UUID job) {
		return get("diagnoses/" + job, new ValueMasker(List.of(), false));
	}

	private static String get(String path, ValueMasker values) {
		return new JsonMapper().writeValueAsString(TestRoutes.get(page.bean(Workhorse.class), values, path));
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		private static final Logger logger = LoggerFactory.getLogger("shop.Crm");

		volatile boolean down;

		@JobHandler(value = "crm.sync", retryPolicy = "fixed:PT1H")
		void sync(int contact) {
			logger.info("Sending contact {}", contact);
			if (this.down) {
				logger.warn("No answer for <b>contact {}</b>", contact);
				throw new UncheckedIOException("The CRM does not answer", new ConnectException());
			}
		}

		@JobHandler("crm.export")
		void exportContact(int contact) {
			if (this.down) {
				throw RetryLaterException.withoutAttempt("Too many requests", Duration.ofDays(11));
			}
		}

		@JobHandler("export")
		void export(JobContext job) throws InterruptedException {
			job.progress(Map.of("done", 300, "total", 1_200));
			new CountDownLatch(1).await();
		}

		@JobHandler("order.fulfil")
		void fulfil(JobContext job) {
			job.awaitEvent("payment", EventMatch.of("order.paid").where("/customer", "lovelace"), String.class,
					Duration.ofDays(3));
		}

	}

}
