package dev.workhorse.autoconfigure.actuate;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueueError;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Tests for postponements, pauses and the breaker on the page, in the health details and
 * in the meters.
 */
@Tag(Kind.BROWSER)
class OutagePageIntegrationTests {

	@RegisterExtension
	static final PageFixture page = new PageFixture(Mailer.class, "workhorse.worker.queues.mail.pause-after-failures=2",
			"workhorse.worker.queues.sms.concurrency=1", "workhorse.worker.queues.tax.pause-after-failures=1",
			"workhorse.metrics.interval=1s");

	private final Jobs jobs = page.bean(Jobs.class);

	private final Queue queue = page.bean(Queue.class);

	@Test
	void operatorSeesWhatPausesEachQueueAndResumesIt() throws Exception {
		for (int i = 0; i < 2; i++) {
			this.queue.enqueue("mail.send", i, EnqueueOptions.defaults().queue("mail"));
		}
		UUID sms = this.queue.enqueue("sms.send", 1, EnqueueOptions.defaults().queue("sms"));
		Polling.await("both pauses").until(() -> this.jobs.pauses().size() == 2);
		Browser browser = page.open("");
		assertThat(browser.awaitText("mail is paused")).contains(
				"by its breaker: 2 failures in a row, the last with java.io.IOException. The next job probes",
				"by the handler of sms.send: requested by job " + sms + ". It resumes at");
		browser.awaitText("RetryLaterException: 503 from the gateway");
		page.inspect("outage-overview");
		MeterRegistry meters = page.bean(MeterRegistry.class);
		Polling.await("the meters")
			.until(() -> meters.find("workhorse.paused")
				.gauges()
				.stream()
				.filter((gauge) -> gauge.value() == 1)
				.map((gauge) -> gauge.getId().getTag("source"))
				.collect(Collectors.toSet())
				.containsAll(List.of("breaker", "handler")));
		assertThat(meters.get("workhorse.postponements").tag("type", "sms.send").counter().count()).isOne();
		assertThat(meters.get("workhorse.handler").tags("type", "sms.send", "outcome", "released").timer().count())
			.isOne();
		Instant until = this.jobs.pauses().get(1).until();
		assertThat(meters.get("workhorse.paused.until").tag("queue", "sms").gauge().value())
			.isEqualTo(until.toEpochMilli() / 1000.0);
		HealthIndicator health = page.context().getBean("workhorseHealthContributor", HealthIndicator.class);
		Polling.await("the health details")
			.untilAsserted(() -> assertThat(String.valueOf(health.health().getDetails().get("pausedQueues"))).contains(
					"mail is paused by its breaker, and probes next at",
					"sms is paused by its handler until " + until));
		assertThat(page.open("job/" + sms).awaitText("It was postponed until")).contains("1 time",
				"503 from the gateway", "The queue sms is paused until");
		page.inspect("outage-job");
		page.open("queue/sms").awaitText("It resumes at");
		page.inspect("outage-queue");
		browser.click("Resume…");
		page.confirmWithoutReason("Resume");
		browser.awaitText("sms was resumed.");
		assertThat(this.jobs.pauses()).extracting(QueuePause::queue).containsExactly("mail");
		this.jobs.purge("mail", new Audit("ada", "test"));
		this.jobs.resume("mail");
	}

	@Test
	void whyIsThisQueuePaused() throws Exception {
		EnqueueOptions options = EnqueueOptions.defaults().queue("tax");
		UUID first = this.queue.enqueue("tax.report", 1, options.maxAttempts(1));
		Polling.await("the pause").until(() -> lastErrorOfTax() != null);
		Browser browser = page.open("");
		assertThat(browser.awaitText("IOException: No route to the tax office for return 1")).contains("tax is paused");
		browser.click("View failed jobs");
		browser.awaitText(first.toString().substring(24));

		UUID probe = this.queue.enqueue("tax.report", 2, options);
		Polling.await("a failed probe").until(() -> lastErrorOfTax().jobId().equals(probe));
		page.open("").awaitText("for return 2");
		assertThat(page.unfoldIssues()).contains("Last error, in a job of tax.report");
		page.inspect("paused-overview");
		browser.click("View failing jobs");
		assertThat(browser.awaitText(probe.toString().substring(24))).doesNotContain(first.toString().substring(24));
		page.open("queue/tax").awaitText("IOException: No route to the tax office for return 2");
		page.inspect("paused-queue");
		HealthIndicator health = page.context().getBean("workhorseHealthContributor", HealthIndicator.class);
		assertThat(Polling.await("the health details")
			.until(() -> health.health().toString(), (details) -> details.contains("tax is paused")))
			.doesNotContain("No route");

		Audit audit = new Audit("ada", "request 17");
		this.jobs.completeBulk(
				this.jobs.prepareBulk(BulkAction.erase(), JobSearch.all().among(List.of(first, probe))).id(), audit);
		assertThat(page.open("").awaitText("tax is paused")).doesNotContain("No route", "View fail");
		this.jobs.pause("tax", audit);
		UUID held = this.queue.enqueue("tax.report", 3, options);
		browser.awaitText("the queue tax");
		browser.click("tax");
		browser.click("Show jobs");
		browser.awaitText(held.toString().substring(24));
		this.jobs.cancel(held, audit);
		this.jobs.resume("tax");
	}

	private QueueError lastErrorOfTax() {
		return this.jobs.pauses()
			.stream()
			.filter((pause) -> pause.queue().equals("tax"))
			.findFirst()
			.map(QueuePause::lastError)
			.orElse(null);
	}

	@Test
	void operatorPausesUntilATime() throws Exception {
		Browser browser = page.open("queue/default");
		browser.click("Pause…");
		browser.awaitText("Until (optional)");
		page.inspect("outage-pause");
		pauseUntil(browser, "2001-02-03T04:05");
		assertThat(
				browser.run("document.querySelector('dialog[open] [name=until]').validity.rangeUnderflow").asBoolean())
			.isTrue();
		pauseUntil(browser, "2099-02-03T04:05");
		browser.awaitText("by ada: ticket 4711. It resumes at");
		Instant typed = Instant.parse(browser.run("new Date('2099-02-03T04:05').toISOString()").asText());
		assertThat(this.jobs.pauses()).extracting(QueuePause::queue, QueuePause::until)
			.contains(tuple("default", typed));
		this.jobs.resume("default");
	}

	private static void pauseUntil(Browser browser, String time) throws Exception {
		// Keys for a date depend on the browser's locale.
		browser.run("document.querySelector('dialog [name=until]').value = '%s'".formatted(time));
		page.confirm("Pause");
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Mailer {

		@JobHandler("mail.send")
		void mail(int number) throws IOException {
			throw new IOException("Connection refused");
		}

		@JobHandler("tax.report")
		void report(int number) throws IOException {
			throw new IOException("No route to the tax office for return " + number);
		}

		@JobHandler("sms.send")
		void sms(int number) {
			throw RetryLaterException.pausingQueue("503 from the gateway", Duration.ofHours(1));
		}

	}

}
