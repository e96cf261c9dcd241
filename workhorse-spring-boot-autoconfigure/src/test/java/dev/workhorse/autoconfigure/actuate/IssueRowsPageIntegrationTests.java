package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.attention.NextStep;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One cause is one row of the overview, and its one button leads to the end of it.
 */
@Tag(Kind.BROWSER)
class IssueRowsPageIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(WebNode.class, "workhorse.worker.enabled=false",
			"spring.datasource.hikari.maximum-pool-size=16");

	private static final Duration HOUR = Duration.ofHours(1);

	private static final String ORDERED = "workhorse.worker.queues.default.ordered=true";

	private final JdbcTemplate jdbc = page.bean(JdbcTemplate.class);

	private final OperatorJobs jobs = page.bean(OperatorJobs.class);

	private final Deployment workers = new Deployment(page.bean(DataSource.class));

	private final Browser browser = page.browser();

	private final IssueEntries rows = new IssueEntries(page);

	private final List<String> done = new CopyOnWriteArrayList<>();

	private final CompletableFuture<Void> socket = new CompletableFuture<>();

	private volatile boolean repaired;

	private final HandlerDefinition mail = HandlerDefinition.of("mail", String.class, (name, job) -> {
		if (name.startsWith("bad") && !this.repaired) {
			throw new IllegalStateException("No such mailbox");
		}
		return this.done.add(name);
	}).retryPolicy(RetryPolicy.fixed(HOUR));

	private final HandlerDefinition order = HandlerDefinition.of("order", String.class, (name, job) -> {
		job.invokeChild("confirmation", "mail", name, ChildOptions.defaults());
		return job.awaitChild("confirmation", Boolean.class);
	}).retryPolicy(RetryPolicy.fixed(HOUR));

	@AfterEach
	void stopWorkers() throws Exception {
		this.browser.open("about:blank");
		this.socket.complete(null);
		this.workers.close();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void badJobsAndTheOrderedQueueThatTheyBlockShareARow(int keys) throws Exception {
		for (int key = 0; key < keys; key++) {
			enqueue("mail", "bad " + key, "key-" + key);
			enqueue("mail", "next " + key, "key-" + key);
		}
		this.workers.deploy(List.of(this.mail), ORDERED);
		failThreeTimes(keys);
		this.workers.pass(Duration.ofMinutes(10));

		this.rows.read("default is late by");
		assertThat(this.rows.text().contains("The key key-0 is blocked.")).isEqualTo(keys == 1);
		assertThat(this.jobs.issues().items()).extracting(Issue::kind).containsExactlyInAnyOrder("retrying", "late");
		assertThat(this.rows.headlines()).singleElement().asString().contains(keys + " × mail");
		assertThat(this.rows.text()).contains("No such mailbox", "retry them now");
		page.inspect("blocked-key");
		assertThat(page.unfoldIssues()).contains("It is ordered", "Pause key…").containsOnlyOnce(keys + " × mail");
		page.inspect("blocked-key-unfolded");
		this.repaired = true;
		this.rows.choose("Retry all now…");
		page.completeBulkAction("Run " + keys + " job");
		awaitNoIssue();
		assertThat(this.done).hasSize(2 * keys).containsSubsequence("bad 0", "next 0");
	}

	@Test
	void jobWithoutAHandlerAndTheOrderedQueueThatItBlocksShareARow() throws Exception {
		enqueue("fax", "first", "acme");
		enqueue("mail", "next", "acme");
		this.workers.deploy(List.of(this.mail), ORDERED);
		this.workers.pass(Duration.ofMinutes(10));

		this.rows.read("The key acme is blocked.");
		assertThat(this.rows.headlines()).containsExactly("Stopped: No handler for fax");
		this.workers.add(List.of(HandlerDefinition.of("fax", String.class, (name, job) -> this.done.add(name))),
				ORDERED);
		awaitNoIssue();
		assertThat(this.done).containsExactly("first", "next");
	}

	@Test
	void queueThatWaitsForAnotherJobKeepsItsRowWithAShortLink() throws Exception {
		UUID first = enqueue("mail", "first", "acme");
		enqueue("mail", "next", "acme");
		enqueue("mail", "bad", "globex");
		this.workers.deploy(List.of(HandlerDefinition.of("mail", String.class, (name, job) -> {
			if (name.equals("bad")) {
				throw new IllegalStateException("No such mailbox");
			}
			return job.awaitEvent("reply", EventMatch.of("replied"), String.class);
		}).retryPolicy(RetryPolicy.fixed(HOUR))), ORDERED);
		failThreeTimes(1);
		this.workers.pass(Duration.ofMinutes(10));

		this.rows.read("late", NextStep.ORDERED, first);
		assertThat(this.rows.headlines()).hasSize(2);
		assertThat(this.rows.text()).doesNotContain(first.toString());
		this.browser.click(first.toString().substring(24));
		Polling.await("the job").until(() -> this.browser.run("document.title").asText().contains(first.toString()));
	}

	@Test
	void idThatNamesAScheduleIsShownWhole() throws Exception {
		String name = UUID.randomUUID().toString();
		this.workers.deploy(List.of(this.mail));
		page.bean(RecurringJobs.class).put(name, "mail", "team", Recurrence.every(HOUR));
		page.bean(RecurringJobs.class).pause(name, new Audit("bob", "holiday"));
		this.rows.read("Resume what is paused: " + name);
		assertThat(this.rows.button()).isEqualTo("View");
	}

	@Test
	void hungScheduleBesideRunningJobsIsOneStoppedRowUntilItsHandlerIsReleased() throws Exception {
		HandlerDefinition sync = HandlerDefinition
			.of("sync", String.class, (nothing, job) -> (this.repaired) ? this.done.add("sync") : this.socket.join())
			.executionTimeout(Duration.ofSeconds(2))
			.retryPolicy(RetryPolicy.fixed(Duration.ofSeconds(1)))
			.recurring("sync", Recurrence.fixedDelay(Duration.ofMinutes(5)));
		this.workers.deploy(List.of(sync, this.mail));
		this.workers.pass(Duration.ofMinutes(5));
		awaitCount(1, "lingering_handler");
		this.workers.pass(Duration.ofMinutes(3));
		enqueue("mail", "other", "acme");
		Polling.await("the other job").until(() -> this.done.contains("other"));

		this.rows.read("default hangs and is late");
		assertThat(this.rows.headlines()).containsExactly("Stopped: default hangs and is late");
		assertThat(this.rows.text()).doesNotContain("add nodes");
		assertThat(this.rows.button()).isEqualTo("Release the handler…");
		page.inspect("hung-schedule");
		this.repaired = true;
		this.rows.choose("Release the handler…");
		page.confirm("Release");
		Polling.await("the schedule's run").until(() -> this.done.contains("sync"));
		this.socket.complete(null);
		awaitNoIssue();
	}

	@Test
	void retryingParentsShareTheRowOfTheirChildren() throws Exception {
		for (int order = 0; order < 39; order++) {
			enqueue("order", "bad " + order, "acme");
		}
		this.workers.deploy(List.of(this.order, this.mail.maxAttempts(1)));
		awaitCount(39, "job_run where state = 'scheduled'");

		this.rows.read("39 × order are being retried because of them.");
		assertThat(this.rows.headlines()).contains("Failing: 39 × mail failed")
			.noneMatch((row) -> row.contains("order"));
		assertThat(this.rows.button()).isEqualTo("View");
		page.inspect("failed-children");
		this.rows.choose("View");
		this.browser.awaitText("By error");
		this.repaired = true;
		this.browser.click("Run 39 again…");
		page.completeBulkAction("Run 39 jobs again");
		awaitNoIssue();
		assertThat(this.jobs.countFinished()).containsEntry(JobState.SUCCEEDED, 78L);
	}

	@Test
	void orderedQueueBehindARetryingParentSharesTheRowOfTheChild() throws Exception {
		enqueue("order", "bad", "acme");
		enqueue("order", "next", "acme");
		this.workers.deploy(List.of(this.order, this.mail.maxAttempts(1)), ORDERED);
		failThreeTimes(1);
		this.workers.pass(Duration.ofMinutes(10));

		this.rows.read("The key acme is blocked.");
		assertThat(this.jobs.issues().items()).extracting(Issue::kind)
			.containsExactlyInAnyOrder("failed", "retrying", "late");
		assertThat(this.rows.headlines()).singleElement().asString().contains("1 × mail failed");
		page.inspect("queue-parent-child");
		this.rows.choose("View");
		this.browser.awaitText("By error");
		this.repaired = true;
		this.browser.click("Run 1 again…");
		page.completeBulkAction("Run 1 job again");
		awaitNoIssue();
		assertThat(this.done).containsExactly("bad", "next");
	}

	@ParameterizedTest
	@CsvSource({ "1, failed, CHILD_NOT_LISTED", "9, retrying, CHILD_FAILED" })
	void parentLeadsToItsDismissedChild(int attempts, String kind, NextStep step) throws Exception {
		enqueue("order", "bad", "acme");
		this.workers.deploy(List.of(this.order.maxAttempts(attempts), this.mail.maxAttempts(1)));
		if (attempts > 1) {
			failThreeTimes(1);
		}
		else {
			awaitCount(2, "job_outcome where state = 'failed'");
		}
		this.jobs.dismiss(this.jdbc.queryForObject("select id from workhorse.job where type = 'mail'", UUID.class),
				new Audit("bob", "by mistake"));

		this.rows.read(kind, step);
		assertThat(this.rows.button()).isEqualTo("Show children");
		this.rows.choose("Show children");
		this.browser.click("confirmation");
		Polling.await("the child")
			.until(() -> this.browser.run("document.querySelector('h1').innerText").asText().startsWith("mail"));
		this.repaired = true;
		this.browser.click("Run again…");
		page.confirm("Run again");
		awaitCount(2, "job_outcome where state = 'succeeded'");
		awaitNoIssue();
	}

	@Test
	void keyboardReachesTheStepFirstAndTheOtherActionsUnderMore() throws Exception {
		page.bean(Queue.class).enqueue("mail", "bad", EnqueueOptions.defaults().maxAttempts(1));
		this.workers.deploy(List.of(this.mail));
		this.rows.read("failed", NextStep.FAILED);
		assertThat(this.rows.button()).isEqualTo("View");
		page.inspect("one-issue");

		this.browser.run("document.querySelector('main').focus()");
		assertThat(List.of(tab(), tab())).containsExactly("View", "More");
		this.browser.press("Enter", 13);
		this.browser.awaitText("Less");
		page.inspect("one-issue-unfolded");
		assertThat(tab()).isEqualTo("Run 1 again…");
		this.repaired = true;
		this.browser.press("Enter", 13);
		page.completeBulkAction("Run 1 job again");
		awaitNoIssue();
	}

	@Test
	void headlineShowsTheStartOfALongType() throws Exception {
		String type = "com.example.billing.invoices.InvoiceFinalizationListener.onCustomerSubscriptionRenewedEvent";
		page.bean(Queue.class).enqueue(type, "", EnqueueOptions.defaults().maxAttempts(1));
		this.workers.deploy(List.of(HandlerDefinition.of(type, String.class, (name, job) -> Integer.parseInt(name))));
		this.rows.read("failed", NextStep.FAILED);
		assertThat(this.browser.run("document.querySelector('.headline strong').getClientRects()[0].width").asInt())
			.isGreaterThan(500);
		page.inspect("long-type");
	}

	@Test
	void labelOfPausesStaysOnOneLine() throws Exception {
		String queue = "notifications-for-customers";
		page.bean(Queue.class).enqueue("mail", "", EnqueueOptions.defaults().queue(queue).concurrencyKey("acme"));
		this.jobs.partPauses().pause(QueuePart.ofKey(queue, "acme"), new Audit("bob", "unpaid"));
		page.open("").awaitText("1 key paused");
		assertThat(this.browser.run("document.querySelector('.paused-parts mark').getClientRects().length").asInt())
			.isOne();
		page.inspect("paused-key-label");
	}

	// A few jobs raise an issue only then.
	private void failThreeTimes(int count) {
		for (int attempt = 1; attempt <= 3; attempt++) {
			this.workers.pass((attempt > 1) ? HOUR.multipliedBy(2) : Duration.ZERO);
			awaitCount(count, "job_run where state = 'scheduled' and attempt = " + attempt);
		}
	}

	private String tab() throws Exception {
		this.browser.press("Tab", 9);
		return this.browser.run("document.activeElement.innerText").asText();
	}

	private UUID enqueue(String type, String name, String key) {
		return page.bean(Queue.class).enqueue(type, name, EnqueueOptions.defaults().concurrencyKey(key));
	}

	private void awaitCount(int expected, String rows) {
		Polling.await(expected + " in " + rows)
			.until(() -> this.jdbc.queryForObject("select count(*) from workhorse." + rows, Integer.class),
					(found) -> found == expected);
	}

	private void awaitNoIssue() {
		Polling.await("the jobs").until(this.jobs::countLive, List::isEmpty);
		Polling.await("the end of all issues").until(() -> this.jobs.issues().items(), List::isEmpty);
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WebNode {

	}

}
