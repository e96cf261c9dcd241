package dev.workhorse.autoconfigure.actuate;

import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.HandlerRetention;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.Subscription;
import dev.workhorse.internal.api.Bounds;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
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
 * Tests the job list and the queue view through their visible controls.
 */
@Tag(Kind.BROWSER)
class JobListPageIntegrationTests {

	@RegisterExtension
	static final PageFixture page = new PageFixture(Shop.class, "workhorse.worker.queues.exports.concurrency=4");

	private final Queue queue = page.bean(Queue.class);

	private final OperatorJobs jobs = page.bean(OperatorJobs.class);

	@Test
	void newJobSaysHowToSwitchItOn() throws Exception {
		Browser tab = page.open("jobs");
		tab.click("New job…");
		assertThat(tab.awaitText("list their types in management.endpoint.workhorse.startable-types"))
			.doesNotContain("Start the job");
		tab.click("Go back");
	}

	@Test
	void removesOnlyTheJobsThatTheFilterShowsAndTheDialogCounted() throws Exception {
		enqueue("newsletter", "mail", 450);
		enqueue("receipt", "mail", 3);
		Browser browser = page.open("jobs?queue=mail");
		browser.awaitText("receipt");
		browser.click("Filters");
		browser.fill("Type", "newsletter");
		browser.click("Apply");
		Polling.await("only newsletters").until(browser::text, (text) -> !text.contains("receipt"));
		browser.click("Remove waiting jobs…");
		assertThat(browser.awaitText("Remove 450 jobs?")).contains("This cannot be undone.");
		page.inspect("bulk");
		enqueue("newsletter", "mail", 1);
		page.confirm("Remove 450 jobs");
		assertThat(browser.awaitText("450 jobs removed.")).contains("450 of 450");
		browser.click("Close");
		browser.awaitText("1 job found.");
		assertThat(this.jobs.list(JobFilter.all().inQueue("mail"), null, 10).items()).hasSize(4);
	}

	@Test
	void reschedulesRunsAndCancelsTheJobsOfAState() throws Exception {
		enqueue("reminder", "reminders", 2);
		UUID later = this.queue.enqueue("reminder", 0,
				EnqueueOptions.defaults().queue("reminders").delay(Duration.ofDays(2)));
		Browser browser = page.open("jobs?type=reminder");
		browser.awaitText("3 jobs found.");
		browser.click("ready");
		browser.awaitText("2 jobs found.");
		browser.click("Reschedule…");
		browser.click("Continue");
		assertThat(browser.awaitText("Reschedule 2 jobs to")).doesNotContain("cannot be undone");
		finish(browser, "Reschedule 2 jobs", "2 jobs rescheduled.");
		browser.awaitText("No jobs found.");
		browser.click("scheduled");
		browser.awaitText("3 jobs found.");
		browser.run("document.querySelector('tbody [type=checkbox]').click()");
		browser.awaitText("1 selected");
		browser.click("Cancel…");
		finish(browser, "Cancel 1 job", "1 job cancelled.");
		browser.awaitText("2 jobs found.");
		browser.click("Run now…");
		finish(browser, "Run 2 jobs now", "2 jobs queued to run now.");
		assertThat(this.jobs.timeline(later)).last()
			.extracting("kind", "by", "reason")
			.containsExactly("cancelled", "ada", "ticket 4711");
		assertThat(this.jobs.list(JobFilter.all().ofType("reminder").in(JobState.READY), null, 10).items()).hasSize(2);
	}

	@Test
	void findsAnOldOrderWithItsFamilyButNoMaskedValue() throws Exception {
		UUID order = this.queue.enqueue("order.fulfil", Map.of("order", 4711, "customer", "<b>Acme</b>", "pin", "9876"),
				EnqueueOptions.defaults().tags("shop:eu"));
		Polling.await("the job of the event")
			.until(() -> !this.jobs.list(JobFilter.all().ofType("invoice.send").in(JobState.FAILED), null, 1)
				.items()
				.isEmpty());
		enqueue("filler", "filler", 10_000);
		Browser browser = page.open("jobs");
		browser.fill("Search", "4711");
		browser.click("Search");
		assertThat(browser.awaitText("3 jobs found.")).contains("order 4711", "<b>Acme</b>", "pin ******", "child of",
				"from an event of");
		page.inspect("search");
		browser.click("Dismiss…");
		finish(browser, "Dismiss 1 job", "1 job dismissed.");
		browser.fill("Search", order.toString());
		browser.click("Search");
		browser.awaitText("This is the id of order.fulfil");
		browser.fill("Search", "9876");
		browser.click("Search");
		browser.awaitText("No jobs found.");
		assertThat(browser.run("performance.getEntriesByType('resource').map(({ name }) => name).join()").asText())
			.contains("/search?")
			.doesNotContain("q=");
	}

	@Test
	void erasesACustomerWithHerRecurringJobInFiveClicks() throws Exception {
		Map<String, String> hers = Map.of("to", "mia@example.org");
		EnqueueOptions webhook = EnqueueOptions.idempotencyKey("hook-7").queue("letters");
		UUID letter = this.queue.enqueue("letter", hers, webhook);
		this.queue.enqueue("letter", hers, EnqueueOptions.defaults().queue("letters"));
		UUID other = this.queue.enqueue("letter", Map.of("to", "bob@example.org"),
				EnqueueOptions.defaults().queue("letters"));
		UUID similar = this.queue.enqueue("letter", Map.of("to", "jo.mia@example.org"),
				EnqueueOptions.defaults().queue("letters"));
		RecurringJobs recurringJobs = page.bean(RecurringJobs.class);
		recurringJobs.put("digest-7", "letter", hers, Recurrence.cron("0 0 0 29 2 *"));
		recurringJobs.put("digest-8", "letter", "", Recurrence.cron("0 0 0 29 2 *"));

		Browser browser = page.open("");
		browser.click("Jobs");
		browser.awaitText("waiting to run");
		browser.fill("Search", "mia@example.org");
		browser.click("Search");
		browser.awaitText("3 jobs found.");
		browser.click("Erase data…");
		assertThat(browser.awaitText("Selected:")).contains("Erase 2 jobs?", "leaves out 1 job", "Remove digest-7")
			.doesNotContain("digest-8");
		assertThat(browser.run("document.querySelector('.erase-examples').textContent").asText())
			.contains("mia@example.org")
			.doesNotContain("jo.mia");
		browser.fill("Reason", "Mia@example.org asked");
		assertThat(browser.run("document.querySelector('dialog [name=reason]').validationMessage").asText())
			.contains("The reason is kept");
		browser.run("document.querySelector('dialog [type=checkbox]').click()");
		page.inspect("erase");
		recurringJobs.runNow("digest-7", new Audit("ada", "while the dialog is open"));
		UUID unshown = this.queue.enqueue("letter", hers, EnqueueOptions.defaults().queue("letters"));
		JobSearch search = JobSearch.all().matching("mia@example.org").inPayloads();
		Polling.await("the occurrence").until(() -> this.jobs.search(search, null, 10).hits().size() == 5);
		page.confirm("Erase 2 jobs");
		assertThat(browser.awaitText("still finds 1 job")).contains("2 jobs erased.",
				"Removed 1 recurring job: digest-7", "Also erased 1 occurrence");
		page.inspect("erased");
		browser.click("Close");

		assertThat(recurringJobs.find("digest-7")).isEmpty();
		assertThat(this.queue.enqueue("letter", hers, webhook)).isEqualTo(letter);
		assertThat(this.jobs.search(search, null, 10).hits()).extracting(SearchHit::id)
			.containsExactly(unshown, similar);
		assertThat(this.jobs.find(other).orElseThrow().payload()).contains("bob");
		assertThat(page.open("job/" + letter).awaitText("Its data was erased")).contains("by ada: ticket 4711")
			.doesNotContain("Payload", "Erase data…");
		page.inspect("erased-job");

		page.open("recurring").awaitText("digest-8");
		browser.click("Remove…");
		page.confirm("Remove");
		browser.awaitText("digest-8 was removed.");
	}

	@Test
	void erasureNamesTheWorkThatItInterruptsAndFreesASharedKey() throws Exception {
		Conductor conductor = page.bean(Conductor.class);
		InvokeOptions product = InvokeOptions.latest("product-4711").queue("stock");
		UUID sync = conductor.invoke("stock.sync", Map.of("buyer", "张伟"), product);
		EnqueueOptions refund = EnqueueOptions.idempotencyKey("refund-2031-17").queue("stock");
		UUID refunding = this.queue.enqueue("refund", Map.of("to", "张伟"), refund);
		UUID similar = this.queue.enqueue("letter", "请联系张伟明", EnqueueOptions.defaults().queue("stock"));
		UUID billing = this.queue.enqueue("billing.run", "");
		Polling.await("the bill")
			.until(() -> !this.jobs.list(JobFilter.all().ofType("bill").in(JobState.SUCCEEDED), null, 1)
				.items()
				.isEmpty());

		Browser browser = page.open("jobs");
		browser.awaitText("waiting to run");
		browser.fill("Search", "张伟");
		browser.click("Search");
		browser.awaitText("3 jobs found.");
		browser.click("Erase data…");
		assertThat(browser.awaitText("Selected:")).contains("cancels 2 jobs with unfinished work: refund, stock.sync",
				"can fail 1 other job that may still read an erased result: billing.run",
				"keys of 2 jobs will store nothing", "dedupe key of stock.sync, until its job is removed",
				"leaves out 1 job");
		assertThat(browser.run("document.querySelector('dialog p a').href").asText()).endsWith("ids=" + similar);
		assertThat(browser.run("document.querySelector('.erase-keys a').href").asText()).endsWith("job=" + sync);
		page.inspect("erase-work");
		page.confirm("Erase 3 jobs");
		browser.awaitText("Release a key if other people share it.");
		assertThat(conductor.invoke("stock.sync", Map.of("buyer", "bob"), product)).isEqualTo(sync);
		browser.run("document.querySelector('.erase-keys button').click()");
		browser.awaitText("Released");
		page.inspect("erased-keys");
		browser.click("Close");

		assertThat(conductor.invoke("stock.sync", Map.of("buyer", "bob"), product)).isNotEqualTo(sync);
		assertThat(this.queue.enqueue("refund", Map.of("to", "张伟"), refund)).isEqualTo(refunding);
		this.jobs.cancel(billing, new Audit("ada", "tidying up"));
		this.jobs.purge("stock", new Audit("ada", "tidying up"));
	}

	@Test
	void erasesTheReminderOfAJobThatIsGone() throws Exception {
		UUID parent = this.queue.enqueue("sign.up", "", EnqueueOptions.defaults().tags("customer:gone"));
		Polling.await("its removal").until(() -> {
			new Maintenance(page.bean(DataSource.class), "workhorse", RetentionSettings.DEFAULTS).run();
			return this.jobs.find(parent).isEmpty();
		});

		Browser browser = page.open("jobs?tag=customer:gone");
		browser.awaitText("No jobs found.");
		browser.click("Erase data…");
		assertThat(browser.awaitText("Selected:")).contains("cancels 1 job with unfinished work: welcome");
		page.confirm("Erase 1 job");
		assertThat(browser.awaitText("finds no more jobs to erase")).contains("1 job erased.");
	}

	@Test
	void offersToEraseACustomerWhoHasOnlyARecurringJob() throws Exception {
		RecurringJobs recurringJobs = page.bean(RecurringJobs.class);
		recurringJobs.put("digest-9", "letter", "", Recurrence.cron("0 0 0 29 2 *").tags("customer:nora"));

		Browser browser = page.open("jobs?tag=customer:nora");
		browser.awaitText("No jobs found.");
		browser.click("Erase data…");
		browser.awaitText("Remove digest-9");
		browser.run("document.querySelector('dialog [type=checkbox]').click()");
		page.confirm("Remove recurring jobs");

		assertThat(browser.awaitText("finds no more jobs to erase")).contains("Removed 1 recurring job: digest-9");
		assertThat(recurringJobs.find("digest-9")).isEmpty();
	}

	@Test
	void offersOnlyActionsThatFitALongList() throws Exception {
		this.queue.enqueueAll(Collections.nCopies(51,
				new EnqueueRequest("letter", "", EnqueueOptions.defaults().queue("drafts").tags("customer:zel"))));

		assertThat(page.open("jobs?tag=customer:zel").awaitText("50 jobs on this page."))
			.containsOnlyOnce("Erase data…")
			.doesNotContain("Cancel members…");
		Browser browser = page.open("jobs?queue=drafts");
		Polling.await("the counts")
			.until(browser::text, (text) -> text.matches("(?s).*drafts: .*ready\\s+51.*Reschedule….*"));
		assertThat(browser.text()).contains("Cancel…", "Remove waiting jobs…")
			.doesNotContain("Erase data…", "Run now…", "Run again…", "Dismiss…");
		this.jobs.purge("drafts", new Audit("ada", "tidying up"));
	}

	@Test
	void slowsAQueueDownAndResetsIt() throws Exception {
		Browser browser = page.open("");
		browser.click("exports");
		browser.click("Change limits…");
		browser.fill("Concurrency per node", "1");
		browser.fill("Total rate", "30");
		page.inspect("limits-form");
		page.confirm("Apply");
		assertThat(browser.awaitText("by ada: ticket 4711")).contains("Concurrency per node\t4\t1",
				"no limit\t30 per minute");
		awaitSlots(1);
		page.inspect("queue");
		browser.click("Overview");
		browser.awaitText("exports override");
		browser.click("exports");
		browser.click("Reset…");
		page.confirm("Reset");
		awaitSlots(4);
		assertThat(this.jobs.overriddenQueues()).isEmpty();
	}

	@Test
	void firstViewSaysThatItIsLoading() throws Exception {
		enqueue("census", "surveys", 1);
		Browser browser;
		try (Connection blocker = page.bean(DataSource.class).getConnection();
				Statement statement = blocker.createStatement()) {
			blocker.setAutoCommit(false);
			statement.execute("lock table workhorse.job_run");
			// Without a queue, this view has nothing to load before it appears.
			browser = page.open("jobs?type=census&queue=surveys");
			browser.awaitText("Workflows");
			assertThat(browser.text()).contains("Loading…");
			blocker.rollback();
		}
		assertThat(browser.awaitText("All matching jobs")).doesNotContain("Loading…");
	}

	@Test
	void escapeStopsARunningActionAndShowsWhatIsLeft() throws Exception {
		enqueue("survey", "surveys", 201);
		Browser browser = page.open("jobs?type=survey");
		browser.awaitText("All matching jobs");
		browser.click("Cancel…");
		browser.awaitText("Cancel 201 jobs?");
		assertThat(browser.run("document.activeElement.tagName").asText()).isEqualTo("INPUT");
		try (Connection blocker = page.bean(DataSource.class).getConnection();
				Statement statement = blocker.createStatement()) {
			blocker.setAutoCommit(false);
			statement.execute("lock table workhorse.bulk_action");
			page.confirm("Cancel 201 jobs");
			browser.awaitText("Keep this page open.");
			assertThat(browser.run("dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', cancelable: true }))")
				.asBoolean()).as("the browser closes the dialog").isFalse();
			// A request takes further steps for half a second.
			Polling.await("the request has used up its time")
				.until(() -> new JdbcTemplate(page.bean(DataSource.class)).queryForObject(
						"select count(*) > 0 from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock' and query_start < now() - interval '1 second'",
						Boolean.class));
			blocker.rollback();
		}
		String shown = browser.awaitText("Stopped with");
		int left = this.jobs.list(JobFilter.all().ofType("survey").in(JobState.READY), null, 200).items().size();
		assertThat(shown).contains("Stopped with " + left + " job");
		browser.click("Continue");
		browser.awaitText("201 jobs cancelled.");
	}

	private static void awaitSlots(int slots) {
		Polling.await(slots + " slots")
			.until(() -> Internals.of(page.bean(Workhorse.class)).workerStatus().freeSlots().get("exports") == slots);
	}

	private static void finish(Browser browser, String button, String result) throws Exception {
		page.confirm(button);
		browser.awaitText(result);
		browser.click("Close");
	}

	private void enqueue(String type, String queue, int count) {
		for (int first = 0; first < count; first += Bounds.MAX_BATCH) {
			this.queue.enqueueAll(IntStream.range(first, Math.min(count, first + Bounds.MAX_BATCH))
				.mapToObj((i) -> new EnqueueRequest(type, Map.of("to", "user" + i + "@example.com"),
						EnqueueOptions.defaults().queue(queue)))
				.toList());
		}
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		@Bean
		SanitizingFunction pins() {
			return SanitizingFunction.sanitizeValue().ifKeyEndsWith(".pin");
		}

		@Bean
		WorkhorseCustomizer handlers() {
			return (builder) -> builder
				.handler(HandlerDefinition.of("order.fulfil", Object.class,
						(order, job) -> job.invokeChild("payment", "card.charge", Map.of("cents", 1999))))
				.handler(HandlerDefinition.of("card.charge", Object.class,
						(charge, job) -> job.emit("paid", Map.of("invoice", "R-17"))))
				.handler(HandlerDefinition.of("bill", String.class, (customer, job) -> customer))
				.handler(HandlerDefinition.of("billing.run", Object.class, (run, job) -> {
					job.invokeChild("first", "bill", "张伟");
					return job.awaitSignal("approved", String.class, Duration.ofDays(1));
				}))
				.handler(HandlerDefinition
					.of("sign.up", Object.class,
							(form, job) -> job.invokeChild("remind", "welcome", "gone@example.org"))
					.retention(new HandlerRetention(Duration.ZERO, null, null)))
				.handler(HandlerDefinition.of("invoice.send", Object.class, (paid, job) -> {
					throw new PermanentFailureException("no address");
				}).subscribedTo(Subscription.to("paid")));
		}

	}

}
