package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the part of a job's page that says where its time went.
 */
@Tag(Kind.BROWSER)
class TimePageIntegrationTests {

	@RegisterExtension
	static final PageFixture page = new PageFixture(Shop.class);

	private final Jobs jobs = page.bean(Jobs.class);

	private final Queue queue = page.bean(Queue.class);

	private final JdbcTemplate jdbc = page.bean(JdbcTemplate.class);

	@Test
	void whereDidThisJobSpendItsTime() throws Exception {
		UUID job = this.queue.enqueue("order.fulfil", 7,
				EnqueueOptions.defaults()
					.delay(Duration.ofMillis(200))
					.retryPolicy(RetryPolicy.fixed(Duration.ofMillis(300))));
		Polling.await("the wait for approval")
			.until(() -> this.jobs.steps(job).stream().anyMatch((step) -> step.kind().equals("signal")));
		Browser browser = page.open("");
		browser.click("Jobs");
		browser.click("order.fulfil");
		assertThat(browser.awaitText("Waiting for a signal: approval")).containsSubsequence("Where the time went",
				"so far, it has spent", "The slowest of its 2 steps was");
		assertThat(browser.text()).contains("200 ms waiting until it was due", "300 ms in backoff");
		page.inspect("time-order");
		// A slow machine has no brief waits to leave out.
		browser.run("document.querySelector('.waterfall [aria-expanded]')?.click()");
		Polling.await("all rows")
			.untilAsserted(() -> assertThat(rows(browser)).containsSubsequence("Scheduled", "Attempt 1 failed",
					"Step reserve", "Backoff", "Attempt 2 ran until a wait", "Step charge", "Sleeping: settle",
					"Child label succeeded", "Waiting for a signal: approval"));
		browser.click("Child label succeeded");
		browser.awaitText("label.print");
		page.bean(Workflows.class).signal(job, "approval", "yes");
		page.open("job/" + job).awaitText("Attempt 2 succeeded, at");
	}

	@Test
	void millisecondsOfWorkStayVisibleAfterDaysOfWaiting() throws Exception {
		UUID job = finished();
		this.jdbc
			.update("""
					update workhorse.job_outcome set started_at = finished_at - interval '5 milliseconds' where job_id = ?""",
					job);
		accept(job, "3 days");
		Browser browser = page.open("job/" + job);
		browser.awaitText("Of 3 d, it spent 3 d waiting to start and 5 ms running.");
		assertThat(shareOfLastBar(browser)).isGreaterThan(0.3);
		page.inspect("time-days");
		browser.run("document.querySelector('.waterfall input').click()");
		Polling.await("the true scale").until(() -> shareOfLastBar(browser), (share) -> share > 0 && share < 0.01);
	}

	@Test
	void thousandStepsFoldAroundTheSlowOne() throws Exception {
		UUID job = finished();
		this.jdbc.update(
				"update workhorse.job_outcome set started_at = finished_at - interval '30 seconds' where job_id = ?",
				job);
		this.jdbc.update("""
				insert into workhorse.checkpoint (job_id, name, seq, value, stored_at)
				select job_id, 'import-the-rows-of-the-quarterly-partner-price-list/page-' || n, n, '1',
				  started_at + (20 * n + case when n >= 400 then 9000 else 0 end) * interval '1 millisecond'
				from workhorse.job_outcome, generate_series(1, 1000) as n where job_id = ?""", job);
		accept(job, "34 seconds");
		Browser browser = page.open("job/" + job);
		assertThat(browser.awaitText("The slowest of its 1,000 steps was")).contains("page-400, with 9 s.");
		assertThat(rows(browser)).hasSize(4).contains("999 other steps");
		page.inspect("time-steps");
		browser.click("Show all 1,002 rows");
		browser.awaitText("Show fewer rows");
		assertThat(rows(browser)).hasSize(1002);
		this.jdbc.update("""
				insert into workhorse.checkpoint (job_id, name, seq, value, stored_at)
				select job_id, 'summary', 1001, '1', finished_at from workhorse.job_outcome where job_id = ?""", job);
		browser.awaitText("The slowest of its latest 1,000 steps was");
	}

	@Test
	void hundredAttemptsFoldAndThoseOfAnOldNodeSayWhatIsMissing() throws Exception {
		UUID job = finished();
		this.jdbc.update("update workhorse.job_outcome set attempt = 100 where job_id = ?", job);
		this.jdbc.update(
				"""
						insert into workhorse.job_event (job_id, at, kind, attempt, details)
						select job_id, at, 'attempt-failed', n, '{"type": "java.io.IOException"}' || case when n <= 2 then '{}'
						  else jsonb_build_object('startedAt', at - interval '2 seconds', 'dueAt', at + interval '57 seconds') end
						from workhorse.job_outcome, generate_series(1, 99) as n,
						  lateral (select started_at - (100 - n) * interval '1 minute' as at) as failure
						where job_id = ?""",
				job);
		accept(job, "100 minutes");
		Browser browser = page.open("job/" + job);
		browser.awaitText("It is not recorded how it spent 3 min.");
		assertThat(rows(browser)).containsExactly("Attempt 1 failed, start not recorded",
				"Attempt 2 failed, start not recorded", "Not recorded", "97 attempts failed", "97 backoffs",
				"97 waits to start", "Attempt 100 succeeded");
		page.inspect("time-attempts");
	}

	private UUID finished() {
		UUID job = this.queue.enqueue("label.print", 1);
		Polling.await("the job").until(() -> this.jobs.find(job).orElseThrow().state() == JobState.SUCCEEDED);
		return job;
	}

	private void accept(UUID job, String earlier) {
		this.jdbc.update("update workhorse.job set created_at = created_at - cast(? as interval) where id = ?", earlier,
				job);
	}

	private static List<String> rows(Browser browser) throws Exception {
		return browser
			.run("[...document.querySelectorAll('.waterfall .name')].map((name) => name.innerText).join('\\n')")
			.asText()
			.lines()
			.toList();
	}

	private static double shareOfLastBar(Browser browser) throws Exception {
		return browser.run("""
				[document.querySelector('.waterfall li:last-child .bar')].map((bar) =>
				  bar.getBoundingClientRect().width / bar.parentNode.getBoundingClientRect().width)[0]""").asDouble();
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Shop {

		private final AtomicBoolean declined = new AtomicBoolean();

		@JobHandler("order.fulfil")
		void fulfil(int order, JobContext job) {
			job.checkpoint("reserve", String.class, () -> "reserved");
			job.checkpoint("charge", String.class, () -> {
				if (!this.declined.getAndSet(true)) {
					throw new IllegalStateException("The bank is not responding");
				}
				return "charged";
			});
			job.sleep("settle", Duration.ofMillis(400));
			job.invokeChild("label", "label.print", order);
			job.awaitChild("label", String.class);
			job.awaitSignal("approval", String.class, Duration.ofDays(1));
		}

		@JobHandler("label.print")
		String print(int order) {
			return "printed";
		}

	}

}
