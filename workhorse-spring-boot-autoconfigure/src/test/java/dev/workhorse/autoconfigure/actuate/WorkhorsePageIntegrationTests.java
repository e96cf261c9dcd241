package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJob;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The page as somebody sees it in a real browser.
 */
@Tag(Kind.BROWSER)
class WorkhorsePageIntegrationTests {

	/** Would run if any of it became part of the page. */
	private static final String HOSTILE = "<img src=x onerror=\"window.hacked=1\"><script>hacked=1</script>'\"&lt;";

	@RegisterExtension
	private static final PageFixture page = new PageFixture(Application.class);

	private final Browser browser = page.browser();

	private final Queue queue = page.bean(Queue.class);

	private final Jobs jobs = page.bean(Jobs.class);

	private final RecurringJobs recurringJobs = page.bean(RecurringJobs.class);

	@Test
	void failedJobsAreRunAgainFromTheOverviewAndRememberWhoAndWhy() throws Exception {
		UUID first = this.queue.enqueue("declines", 1);
		UUID second = this.queue.enqueue("declines", 2);
		TestJobStore.awaitFinished(page.context(), first);
		TestJobStore.awaitFinished(page.context(), second);
		page.open("");
		this.browser.awaitText("2 × declines failed");
		this.browser.run("document.querySelector('[aria-label=\"More about: 2 × declines failed\"]').click()");
		this.browser.click("Run 2 again…");
		this.browser.awaitText("Run 2 jobs again?");
		this.browser.type("by", "ada");
		awaitUpdate();
		this.browser.type("reason", "the bank is back");
		this.browser.click("Run 2 jobs again");
		this.browser.awaitText("2 jobs retried.");
		this.browser.click("Close");
		for (UUID job : new UUID[] { first, second }) {
			assertThat(this.jobs.timeline(job)).filteredOn((entry) -> entry.by() != null)
				.singleElement()
				.extracting(TimelineEntry::kind, TimelineEntry::by, TimelineEntry::reason)
				.containsExactly("retried", "ada", "the bank is back");
		}
	}

	private void awaitUpdate() throws Exception {
		String time = "document.querySelector('.live').innerText";
		String before = this.browser.run(time).asText();
		Polling.await("an update of the page").until(() -> !this.browser.text().contains(before));
	}

	@Test
	void jobIsFoundByItsTagAndToldWhyItFailed() throws Exception {
		TestJobStore.awaitFinished(page.context(),
				this.queue.enqueue("declines", 1, EnqueueOptions.defaults().tags("invoice:4711")));
		page.open("jobs");
		this.browser.fill("Search", "invoice:4711");
		this.browser.click("Search");
		this.browser.awaitText("Show all");
		this.browser.click("declines");
		assertThat(this.browser.awaitText("What happened")).contains("It failed permanently",
				"PermanentFailureException: limit exceeded", "invoice:4711");
	}

	@Test
	void keyIsFoundWithoutBeingInAnyAddress() throws Exception {
		String key = "tok_live_1234567890";
		UUID holder = this.queue.enqueue("later", 1,
				EnqueueOptions.idempotency(Idempotency.key(key).scope("payments")));
		page.open("keys");
		this.browser.awaitText("Look up");
		this.browser.type("scope", "payments");
		this.browser.type("key", key);
		this.browser.click("Look up");
		assertThat(this.browser.awaitText("All keys")).contains(holder.toString().substring(24));
		assertThat(this.browser.run("location.href + JSON.stringify(performance.getEntries().map(({ name }) => name))")
			.asText()).contains("digest=").doesNotContain(key);
	}

	@Test
	void keyThatIsHeldWhileUnfinishedIsShownUntilItIsReleasedOrItsJobEnds() throws Exception {
		EnqueueOptions options = EnqueueOptions.whileUnfinished(Idempotency.key("customer-7").scope("exports"))
			.delay(Duration.ofDays(1));
		UUID first = this.queue.enqueue("later", 1, options);
		page.open("keys?scope=exports");
		assertThat(this.browser.awaitText("its job has ended")).contains(first.toString().substring(24));
		this.browser.click("Release…");
		this.browser.awaitText("Release the key?");
		this.browser.type("by", "ada");
		this.browser.type("reason", "it is stuck");
		this.browser.click("Release");
		this.browser.awaitText("The key is free.");
		UUID second = this.queue.enqueue("later", 1, options);
		assertThat(second).isNotEqualTo(first);
		page.open("job/" + second);
		this.browser.awaitText("held as long as the job is unfinished");
		UUID started = this.queue.enqueue("durable", EnqueueOptions.whileUnfinished("nap"));
		Polling.await().until(() -> this.jobs.find(started).orElseThrow().state() == JobState.WAITING);
		this.jobs.cancel(started, new Audit("ada", "not needed"));
		page.open("job/" + started);
		assertThat(this.browser.awaitText("Cancelled at")).doesNotContain("Release…");
	}

	@Test
	void textOfApplicationsIsTextWhateverItSays() throws Exception {
		UUID failed = this.queue.enqueue(HOSTILE, Map.of(HOSTILE, HOSTILE),
				EnqueueOptions.idempotency(Idempotency.key(HOSTILE).scope(HOSTILE)).tags(HOSTILE));
		TestJobStore.awaitFinished(page.context(), failed);
		this.queue.enqueue(HOSTILE + "?", 1, EnqueueOptions.defaults().queue(HOSTILE));
		this.jobs.pause(HOSTILE, new Audit(HOSTILE, HOSTILE));
		this.recurringJobs.put(HOSTILE, HOSTILE, null, Recurrence.cron("@daily"));
		for (String view : new String[] { "", "queues", "jobs", "failed", "recurring", "keys", "nodes",
				"job/" + failed }) {
			page.open(view);
			// The list of a node's types is folded, and so no part of the visible text.
			Polling.await("the text in the view '" + view + "'")
				.until(() -> this.browser.run("document.body?.textContent").asText().contains(HOSTILE));
			assertThat(this.browser.run("document.querySelectorAll('img, script:not([src])').length").asInt()).isZero();
			assertThat(this.browser.run("typeof window.hacked").asText()).isEqualTo("undefined");
		}
		this.recurringJobs.remove(HOSTILE);
	}

	@Test
	void recurringJobIsPausedAndSaysSo() throws Exception {
		this.recurringJobs.put("reports", "unhandled", null, Recurrence.cron("0 0 6 * * *").zone("Europe/Berlin"));
		page.open("recurring");
		assertThat(this.browser.awaitText("reports")).contains("0 0 6 * * *", "Europe/Berlin");
		this.browser.click("Pause…");
		this.browser.awaitText("until it is resumed");
		this.browser.type("by", "ada");
		this.browser.type("reason", "holiday");
		this.browser.click("Pause");
		this.browser.awaitText("is paused.");
		this.browser.awaitText("Resume…");
		assertThat(this.recurringJobs.list(null, 10).items()).extracting(RecurringJob::pause)
			.anySatisfy((pause) -> assertThat(pause.audit()).isEqualTo(new Audit("ada", "holiday")));
	}

	@Test
	void recurringJobsShowTheirDelayStartAndEnd() throws Exception {
		Instant start = Instant.parse("2020-01-10T09:00:00Z");
		this.recurringJobs.put("inbox", "unhandled", null, Recurrence.fixedDelay(Duration.ofSeconds(90)));
		this.recurringJobs.put("tips", "unhandled", null,
				Recurrence.every(Duration.ofDays(5)).from(start).until(start.plus(Duration.ofDays(30))));
		try {
			page.open("recurring");
			assertThat(this.browser.awaitText("after this run")).contains("1m30s after each run", "every 5d",
					"Jan 2020", "ended");
			this.browser.screenshot("recurring-delay-start-end");
		}
		finally {
			this.jobs.cancel(this.recurringJobs.find("inbox").orElseThrow().lastJob().id(), new Audit("ada", "test"));
			this.recurringJobs.remove("inbox");
			this.recurringJobs.remove("tips");
		}
	}

	@Test
	void durableJobShowsItsSteps() throws Exception {
		UUID job = this.queue.enqueue("durable", null);
		TestJobStore.awaitState(page.context(), job, JobState.WAITING);
		page.open("job/" + job);
		assertThat(this.browser.awaitText("Steps")).contains("first\tstep", "done", "nap\tsleep", "waiting")
			.doesNotContain("checkpoint");
	}

	@Test
	void comingBackShowsThePageAndNotItsData() throws Exception {
		page.open("nodes");
		this.browser.awaitText("alive");
		this.browser.open("about:blank");
		this.browser.run("history.back()");
		this.browser.awaitText("alive until");
	}

	@ParameterizedTest
	@ValueSource(strings = { "SERVLET", "REACTIVE" })
	void whereNothingCanBeChangedThePageSaysHowToAllowIt(WebApplicationType stack) throws Exception {
		TestJobStore.awaitFinished(page.context(), this.queue.enqueue("declines", 1));
		try (ConfigurableApplicationContext readOnly = PageApplication.builder(Application.class, page.database())
			.web(stack)
			.properties("workhorse.worker.enabled=false")
			.run()) {
			this.browser.open(PageApplication.address(readOnly, "failed"));
			assertThat(this.browser.awaitText("PermanentFailureException"))
				.contains("management.endpoint.workhorse.access")
				.doesNotContain("again…", "Dismiss…", "limit exceeded");
			this.browser.open(PageApplication.address(readOnly, "keys"));
			this.browser.awaitText("Look up");
			this.browser.type("key", "unknown");
			this.browser.click("Look up");
			this.browser.awaitText("No job holds this key");
			this.browser.open("about:blank");
		}
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@JobHandler("declines")
		void decline(int invoice) {
			throw new PermanentFailureException("limit exceeded");
		}

		@JobHandler(HOSTILE)
		void fail(Map<String, Object> payload) {
			throw new PermanentFailureException(HOSTILE);
		}

		@JobHandler("durable")
		void nap(JobContext job) {
			job.checkpoint("first", String.class, () -> "done");
			job.sleep("nap", java.time.Duration.ofHours(1));
		}

	}

}
