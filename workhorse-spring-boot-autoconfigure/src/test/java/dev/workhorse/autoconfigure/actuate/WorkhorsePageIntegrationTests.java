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
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The page as somebody sees it in a real browser. Without one the tests are left out.
 */
@EnabledIf(value = "dev.workhorse.testsupport.Browser#isPresent",
		disabledReason = "There is no Chromium to look at the page with")
@Tag(Kind.BROWSER)
class WorkhorsePageIntegrationTests {

	/** Would run if any of it became part of the page. */
	private static final String HOSTILE = "<img src=x onerror=\"window.hacked=1\"><script>hacked=1</script>'\"&lt;";

	@AutoClose
	private static final TestDatabase database = TestJobStore.migratedDatabase();

	@AutoClose
	private static Browser browser;

	private static ConfigurableApplicationContext shop;

	private final Queue queue = shop.getBean(Queue.class);

	private final Jobs jobs = shop.getBean(Jobs.class);

	private final RecurringJobs recurringJobs = shop.getBean(RecurringJobs.class);

	@BeforeAll
	static void start() throws Exception {
		browser = new Browser();
		shop = application(WebApplicationType.SERVLET, "management.endpoint.workhorse.access=unrestricted",
				"management.endpoint.workhorse.show-values=always");
	}

	@AfterAll
	static void stop() {
		shop.close();
	}

	@AfterEach
	void nothingIsLeftToComplainAbout() throws Exception {
		browser.open("about:blank");
		assertThat(browser.takeComplaints()).isEmpty();
	}

	@Test
	void failedJobsAreRunAgainFromTheOverviewAndRememberWhoAndWhy() throws Exception {
		UUID first = this.queue.enqueue("declines", 1);
		UUID second = this.queue.enqueue("declines", 2);
		TestJobStore.awaitFinished(shop, first);
		TestJobStore.awaitFinished(shop, second);
		browser.open(address(shop, ""));
		browser.awaitText("2 × declines failed");
		browser.run("document.querySelector('[aria-label=\"More about: 2 × declines failed\"]').click()");
		browser.click("Run 2 again…");
		browser.awaitText("Run 2 jobs again?");
		browser.type("by", "ada");
		awaitUpdate();
		browser.type("reason", "the bank is back");
		browser.click("Run 2 jobs again");
		browser.awaitText("2 jobs retried.");
		browser.click("Close");
		for (UUID job : new UUID[] { first, second }) {
			assertThat(this.jobs.timeline(job)).filteredOn((entry) -> entry.by() != null)
				.singleElement()
				.extracting(TimelineEntry::kind, TimelineEntry::by, TimelineEntry::reason)
				.containsExactly("retried", "ada", "the bank is back");
		}
	}

	private static void awaitUpdate() throws Exception {
		String time = "document.querySelector('.live').innerText";
		String before = browser.run(time).asText();
		Polling.await("an update of the page").until(() -> !browser.text().contains(before));
	}

	@Test
	void jobIsFoundByItsTagAndToldWhyItFailed() throws Exception {
		TestJobStore.awaitFinished(shop,
				this.queue.enqueue("declines", 1, EnqueueOptions.defaults().tags("invoice:4711")));
		browser.open(address(shop, "jobs"));
		browser.fill("Search", "invoice:4711");
		browser.click("Search");
		browser.awaitText("Show all");
		browser.click("declines");
		assertThat(browser.awaitText("What happened")).contains("It failed permanently",
				"PermanentFailureException: limit exceeded", "invoice:4711");
	}

	@Test
	void keyIsFoundWithoutBeingInAnyAddress() throws Exception {
		String key = "tok_live_1234567890";
		UUID holder = this.queue.enqueue("later", 1,
				EnqueueOptions.idempotency(Idempotency.key(key).scope("payments")));
		browser.open(address(shop, "keys"));
		browser.awaitText("Look up");
		browser.type("scope", "payments");
		browser.type("key", key);
		browser.click("Look up");
		assertThat(browser.awaitText("All keys")).contains(holder.toString().substring(24));
		assertThat(browser.run("location.href + JSON.stringify(performance.getEntries().map(({ name }) => name))")
			.asText()).contains("digest=").doesNotContain(key);
	}

	@Test
	void keyThatIsHeldWhileUnfinishedIsShownUntilItIsReleasedOrItsJobEnds() throws Exception {
		EnqueueOptions options = EnqueueOptions.whileUnfinished(Idempotency.key("customer-7").scope("exports"))
			.delay(Duration.ofDays(1));
		UUID first = this.queue.enqueue("later", 1, options);
		browser.open(address(shop, "keys?scope=exports"));
		assertThat(browser.awaitText("its job has ended")).contains(first.toString().substring(24));
		browser.click("Release…");
		browser.awaitText("Release the key?");
		browser.type("by", "ada");
		browser.type("reason", "it is stuck");
		browser.click("Release");
		browser.awaitText("The key is free.");
		UUID second = this.queue.enqueue("later", 1, options);
		assertThat(second).isNotEqualTo(first);
		browser.open(address(shop, "job/" + second));
		browser.awaitText("held as long as the job is unfinished");
		UUID started = this.queue.enqueue("durable", EnqueueOptions.whileUnfinished("nap"));
		Polling.await().until(() -> this.jobs.find(started).orElseThrow().state() == JobState.WAITING);
		this.jobs.cancel(started, new Audit("ada", "not needed"));
		browser.open(address(shop, "job/" + started));
		assertThat(browser.awaitText("Cancelled at")).doesNotContain("Release…");
	}

	@Test
	void textOfApplicationsIsTextWhateverItSays() throws Exception {
		UUID failed = this.queue.enqueue(HOSTILE, Map.of(HOSTILE, HOSTILE),
				EnqueueOptions.idempotency(Idempotency.key(HOSTILE).scope(HOSTILE)).tags(HOSTILE));
		TestJobStore.awaitFinished(shop, failed);
		this.queue.enqueue(HOSTILE + "?", 1, EnqueueOptions.defaults().queue(HOSTILE));
		this.jobs.pause(HOSTILE, new Audit(HOSTILE, HOSTILE));
		this.recurringJobs.put(HOSTILE, HOSTILE, null, Recurrence.cron("@daily"));
		for (String view : new String[] { "", "queues", "jobs", "failed", "recurring", "keys", "nodes",
				"job/" + failed }) {
			browser.open(address(shop, view));
			browser.awaitText(HOSTILE);
			assertThat(browser.run("document.querySelectorAll('img, script:not([src])').length").asInt()).isZero();
			assertThat(browser.run("typeof window.hacked").asText()).isEqualTo("undefined");
		}
		this.recurringJobs.remove(HOSTILE);
	}

	@Test
	void recurringJobIsPausedAndSaysSo() throws Exception {
		this.recurringJobs.put("reports", "unhandled", null, Recurrence.cron("0 0 6 * * *").zone("Europe/Berlin"));
		browser.open(address(shop, "recurring"));
		assertThat(browser.awaitText("reports")).contains("0 0 6 * * *", "Europe/Berlin");
		browser.click("Pause…");
		browser.awaitText("until it is resumed");
		browser.type("by", "ada");
		browser.type("reason", "holiday");
		browser.click("Pause");
		browser.awaitText("is paused.");
		browser.awaitText("Resume…");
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
			browser.open(address(shop, "recurring"));
			assertThat(browser.awaitText("after this run")).contains("1m30s after each run", "every 5d", "Jan 2020",
					"ended");
			browser.screenshot("recurring-delay-start-end");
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
		TestJobStore.awaitState(shop, job, JobState.WAITING);
		browser.open(address(shop, "job/" + job));
		assertThat(browser.awaitText("Steps")).contains("first\tstep", "done", "nap\tsleep", "waiting")
			.doesNotContain("checkpoint");
	}

	@Test
	void comingBackShowsThePageAndNotItsData() throws Exception {
		browser.open(address(shop, "nodes"));
		browser.awaitText("alive");
		browser.open("about:blank");
		browser.run("history.back()");
		browser.awaitText("alive until");
	}

	@ParameterizedTest
	@ValueSource(strings = { "SERVLET", "REACTIVE" })
	void whereNothingCanBeChangedThePageSaysHowToAllowIt(WebApplicationType stack) throws Exception {
		TestJobStore.awaitFinished(shop, this.queue.enqueue("declines", 1));
		try (ConfigurableApplicationContext readOnly = application(stack, "workhorse.worker.enabled=false")) {
			browser.open(address(readOnly, "failed"));
			assertThat(browser.awaitText("PermanentFailureException")).contains("management.endpoint.workhorse.access")
				.doesNotContain("Run 1 again", "limit exceeded");
			browser.open(address(readOnly, "keys"));
			browser.awaitText("Look up");
			browser.type("key", "unknown");
			browser.click("Look up");
			browser.awaitText("No job holds this key");
			browser.open("about:blank");
		}
	}

	static String address(ConfigurableApplicationContext application, String view) {
		return "http://localhost:" + application.getEnvironment().getProperty("local.server.port")
				+ "/actuator/workhorse#/" + view;
	}

	private static ConfigurableApplicationContext application(WebApplicationType stack, String... properties) {
		return new SpringApplicationBuilder(Application.class).web(stack)
			.properties(TestJobStore.properties(database))
			.properties("server.port=0", "spring.main.banner-mode=off", "spring.flyway.enabled=false",
					"spring.liquibase.enabled=false", "management.endpoints.web.exposure.include=workhorse",
					"management.endpoint.workhorse.anonymous-access=accept")
			.properties(properties)
			.run();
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
