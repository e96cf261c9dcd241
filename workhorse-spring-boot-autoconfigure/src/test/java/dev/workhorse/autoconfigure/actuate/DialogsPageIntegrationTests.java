package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.PartPause;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Uses the dialogs and filters with empty, blank, padded, huge and odd input, and with an
 * answer that is lost.
 */
@Tag(Kind.BROWSER)
class DialogsPageIntegrationTests {

	@RegisterExtension
	static final PageFixture page = new PageFixture(Shop.class, "management.endpoint.workhorse.startable-types=ship");

	private static final EnqueueOptions.Schedulable LATER = EnqueueOptions.defaults().delay(Duration.ofDays(1));

	private static UUID waiting;

	private static UUID failed;

	private final Jobs jobs = page.bean(Jobs.class);

	private final Queue queue = page.bean(Queue.class);

	private final Browser browser = page.browser();

	@BeforeAll
	static void storeJobs() {
		Queue queue = page.bean(Queue.class);
		waiting = queue.enqueue("ship", "A-1", LATER.concurrencyKey("acme"));
		failed = queue.enqueue("ship", "A-2", EnqueueOptions.idempotencyKey("order-A-2"));
		page.bean(RecurringJobs.class).put("nightly", "ship", "A-3", Recurrence.every(Duration.ofDays(1)));
		Polling.await("the failure")
			.until(() -> page.bean(Jobs.class).find(failed).orElseThrow().state() == JobState.FAILED);
	}

	@Test
	void cancellingAnOrderLeavesOutSimilarOnesUntilTheyAreSelected() throws Exception {
		List<UUID> orders = Stream.of("D-77", "D-77-2", "D-77/1")
			.map((order) -> this.queue.enqueue("order", Map.of("order", order), LATER.tags(order)))
			.toList();
		page.open("jobs?q=D-77").awaitText("3 jobs found");
		assertThat(this.browser.run("[...document.querySelectorAll('mark')].some((mark) => mark.innerText === 'D-77')")
			.asBoolean()).as("the exact value is marked").isTrue();
		this.browser.click("Cancel…");
		assertThat(this.browser.awaitText("Cancel 1 job?")).contains("leaves out 2 jobs with a similar text");
		assertThat(this.browser.run("document.querySelector('dialog a').href").asText())
			.contains(orders.get(1).toString(), orders.get(2).toString());
		page.inspect("cancel-lookalikes");
		page.confirm("Cancel 1 job");
		assertThat(this.browser.awaitText("1 job cancelled.")).contains("leaves out 2 jobs");
		this.browser.click("Close");
		assertThat(orders).map(this::state).containsExactly(JobState.CANCELLED, JobState.SCHEDULED, JobState.SCHEDULED);

		this.browser.click("Cancel…");
		assertThat(this.browser.awaitText("Nothing to do")).contains("leaves out 2 jobs");
		this.browser.click("Close");
		this.browser.run("document.querySelector('tbody [type=checkbox]').click()");
		this.browser.awaitText("1 selected");
		this.browser.click("Cancel…");
		page.completeBulkAction("Cancel 1 job");
		assertThat(orders).map(this::state).containsExactly(JobState.CANCELLED, JobState.SCHEDULED, JobState.CANCELLED);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			job/waiting   | Run now…             |
			job/waiting   | Cancel…              |
			job/waiting   | Erase data…          |
			job/waiting   | Copy…                |
			job/waiting   | Pause type…          |
			job/waiting   | Pause key…           |
			job/waiting   | Slow down…           |
			job/failed    | Run again…           |
			job/failed    | Start over…          |
			job/failed    | Dismiss…             |
			failed        | Start over…          |
			keys          | Release…             |
			recurring     | Pause…               |
			recurring     | Run now…             |
			recurring     | Remove…              |
			queue/default | Pause…               |
			queue/default | Change limits…       |
			queue/default | Pause a type or key… |
			jobs          | New job…             | Payload
			""")
	void nameAndReasonAreCheckedAndBackClosesTheDialog(String view, String button, String required) throws Exception {
		page.open("nodes").awaitText("Nodes");
		this.browser.run("location.hash = '#/%s'".formatted(address(view)));
		this.browser.click(button);
		if (required != null) {
			this.browser.fill(required, "A-4");
		}
		for (String label : List.of("Your name", "Reason")) {
			this.browser.fill("Your name", "ada");
			this.browser.fill("Reason", "ticket 4711");
			for (String blank : List.of("", " ", "\u00a0\u200b")) {
				assertThat(refusalOf(label, blank)).isEqualTo(label + ": Enter a text, and not only spaces.");
			}
			assertThat(refusalOf(label, "ä".repeat(129))).isEqualTo(label + ": Shorten it to 256 bytes. It has 258.");
			assertThat(refusalOf(label, "a\0b")).contains("cannot be stored");
		}
		this.browser.run("history.back()");
		Polling.await("no dialog").until(() -> this.browser.run("!document.querySelector('dialog')").asBoolean());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			queue/default | Change limits…   | Concurrency per node | 1 to 10,000
			queue/default | Change limits…   | Rate per key         | 1 to 1,000,000
			job/waiting   | Slow down…       | Concurrency          | 1 to 10,000
			job/waiting   | Slow down…       | Rate                 | 1 to 1,000,000
			job/waiting   | Change priority… | Priority             | 0 to 100
			""")
	void numberIsRefusedWithItsLabelAndBounds(String view, String button, String label, String bounds)
			throws Exception {
		page.open(address(view)).click(button);
		for (String text : List.of("99999999999", "-1", "1.5", "1e")) {
			assertThat(refusalOf(label, text)).isEqualTo("%s: Enter a whole number from %s.".formatted(label, bounds));
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			queue/default  | Pause…      | Until
			job/waiting    | Pause type… | Until
			job/waiting    | Slow down…  | Until
			jobs?type=ship | Reschedule… | Run at
			jobs           | Filters     | Accepted from
			failed         |             | Failed until
			""")
	void timeIsRefusedAtItsField(String view, String button, String label) throws Exception {
		page.open(address(view));
		if (button != null) {
			this.browser.click(button);
		}
		if (label.equals("Until")) {
			this.browser.fill("Your name", "ada");
			this.browser.fill("Reason", "ticket 4711");
		}
		assertThat(refusalOf(label, "20277-01-01T10:00")).isEqualTo(label + ": Enter the year with four digits.");
		assertThat(refusalOf(label, "0027-01-01T10:00")).isEqualTo(label + ": Enter the year with four digits.");
		assertThat(refusalOf(label, "1927-01-01T10:00"))
			.matches(label + ": Enter (.* or a later time|a time from 1970 to 9999, in UTC)\\.");
	}

	@Test
	void searchNamesTheFieldThatItRefuses() throws Exception {
		page.open("jobs").click("Filters");
		assertThat(refusalOf("Parent id", "4711")).startsWith("Parent id: Enter a whole job id");
		assertThat(refusalOf("Search", "x".repeat(20_000)))
			.isEqualTo("Search: Shorten it to 512 bytes. It has 20,000.");
		page.open("keys");
		assertThat(refusalOf("Key", " ")).isEqualTo("Key: Enter a text, and not only spaces.");
	}

	@Test
	void typedQueueAndAuditAreTrimmed() throws Exception {
		UUID job = this.queue.enqueue("letter", 1, LATER);
		page.open("job/" + job).click("Move…");
		assertThat(refusalOf("Name of the queue", " "))
			.isEqualTo("Name of the queue: Enter a text, and not only spaces.");
		this.browser.fill("Name of the queue", "\u200bmail ");
		this.browser.click("Continue");
		this.browser.fill("Your name", " ada ");
		this.browser.fill("Reason", " %s ".formatted("long".repeat(20)));
		this.browser.click("Move 1 job");
		this.browser.click("Close");
		assertThat(this.jobs.find(job).orElseThrow().queue()).isEqualTo("mail");
		this.browser.awaitText("by ada: default to mail: " + "long".repeat(20));
	}

	@Test
	void typedTypeIsTrimmedButNotAKeyAndABlankOneWidensNoPause() throws Exception {
		page.open("queue/default").click("Pause a type or key…");
		this.browser.fill("Your name", "ada");
		this.browser.fill("Reason", "ticket 4711");
		assertThat(refusalOf("Concurrency key", " ")).isEqualTo("Concurrency key: Enter a text, or remove the spaces.");
		this.browser.fill("Concurrency key", "zed ");
		assertThat(refusalOf("Job type", " ")).isEqualTo("Job type: Enter a text, or remove the spaces.");
		this.browser.fill("Job type", "ship ");
		this.browser.click("Pause");
		this.browser.awaitText("The jobs are paused");
		assertThat(this.jobs.partPauses().list()).extracting(PartPause::part)
			.contains(QueuePart.ofTypeAndKey("default", "ship", "zed "));
		this.jobs.partPauses()
			.list()
			.forEach((pause) -> this.jobs.partPauses().resume(pause.part(), new Audit("a", "b")));
	}

	@Test
	void customerIsSlowedDownForAnHourByANumberInAnyNotation() throws Exception {
		page.open("job/" + this.queue.enqueue("letter", 1, LATER.concurrencyKey("noisy"))).click("Slow down…");
		this.browser.fill("Concurrency", "1e1");
		Instant before = Instant.now();
		this.browser.click("For an hour");
		this.browser.look(390, 900, false);
		assertThat(
				this.browser.run("[document.querySelector('dialog')].every((it) => it.scrollWidth <= it.clientWidth)")
					.asBoolean())
			.as("the dialog fits a phone")
			.isTrue();
		page.inspect("slow-down-for-an-hour");
		page.confirm("Apply");
		this.browser.awaitText("The limits are overridden");
		assertThat(this.jobs.keyLimits().find("noisy")).singleElement().satisfies((override) -> {
			assertThat(override.limit().concurrency()).isEqualTo(10);
			assertThat(override.until()).isBetween(before.plusSeconds(3599), Instant.now().plusSeconds(3660));
		});
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "failed?type=ship%20", "keys?scope=none", "overrides?queue=none", "queues?nameContains=none" })
	void filterWithoutAMatchDoesNotSayThatThereIsNothing(String view) throws Exception {
		assertThat(page.open(view).awaitText("Nothing matches this filter.")).doesNotContain("No failures",
				"No failed");
	}

	@Test
	void typedFilterIsTrimmed() throws Exception {
		page.open("failed").fill("Type", "ship ");
		this.browser.click("Filter");
		assertThat(this.browser.awaitText("Show all")).contains("IllegalStateException");
		assertThat(this.browser.run("location.hash").asText()).isEqualTo("#/failed?type=ship");
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 504 })
	void lostAnswerOfABulkActionLeavesItsCountUnknown(int status) throws Exception {
		List<UUID> letters = Stream.of(1, 2).map((each) -> this.queue.enqueue("lost" + status, each, LATER)).toList();
		page.open("jobs?type=lost" + status).click("Cancel…");
		loseAnswerTo("proceed", status);
		page.confirm("Cancel 2 jobs");
		assertThat(this.browser.awaitText("It is unknown how far the action got")).contains("up to 2 jobs")
			.doesNotContain("0 jobs", "Stopped with");
		assertThat(letters).map(this::state).containsOnly(JobState.CANCELLED);
		page.inspect("lost-answer-" + status);
		this.browser.click("Continue");
		assertThat(this.browser.awaitText("2 jobs cancelled.")).doesNotContain("unknown");
		this.browser.click("Close");
	}

	@Test
	void lostAnswerOfASingleActionDoesNotInviteARepeat() throws Exception {
		page.open("job/" + this.queue.enqueue("letter", 1, LATER)).click("Cancel…");
		loseAnswerTo("\"reason\"", 0);
		page.confirm("Cancel the job");
		assertThat(this.browser.awaitMessage()).contains("may have taken effect, so check that").doesNotContain("safe");
	}

	@Test
	void pauseIsRepeatedAfterALostAnswer() throws Exception {
		page.open("job/" + this.queue.enqueue("parcel", 1, LATER)).click("Pause type…");
		loseAnswerTo("pause", 0);
		page.confirm("Pause");
		this.browser.awaitText("The action may have taken effect. It is safe to try again.");
		this.browser.click("Pause");
		this.browser.awaitText("Already paused");
		this.jobs.partPauses().resume(QueuePart.ofType("default", "parcel"), new Audit("ada", "done"));
	}

	@Test
	void erasureGoesOnAfterTheAnswerToARemovalWasLost() throws Exception {
		UUID job = this.queue.enqueue("letter", "anna@example.org", LATER);
		page.bean(RecurringJobs.class).put("digest", "ship", "anna@example.org", Recurrence.every(Duration.ofDays(1)));
		page.open("jobs?q=anna@example.org").click("Erase data…");
		this.browser.focus("Remove digest");
		this.browser.run("document.activeElement.click()");
		loseAnswerTo("remove", 504);
		page.confirm("Erase");
		assertThat(this.browser.awaitText("may have taken effect")).doesNotContain("Could not remove");
		this.browser.click("Erase");
		assertThat(this.browser.awaitText("finds no more jobs")).contains("Removed 1 recurring job");
		this.browser.click("Close");
		assertThat(state(job)).isEqualTo(JobState.CANCELLED);
		assertThat(this.browser.takeComplaints()).singleElement().asString().contains("404");
	}

	@Test
	void backKeepsTheDialogOfARunningAction() throws Exception {
		this.queue.enqueue("slow", 1, LATER);
		page.open("nodes").awaitText("Nodes");
		this.browser.run("location.hash = '#/jobs?type=slow'");
		this.browser.click("Cancel…");
		this.browser.run("""
				const send = window.fetch;
				const released = new Promise((resolve) => { window.release = resolve; });
				window.fetch = (url, options) => (options?.body?.includes('proceed')
				  ? released.then(() => send(url, options)) : send(url, options)); 0""");
		page.confirm("Cancel 1 job");
		this.browser.awaitText("Keep this page open.");
		this.browser
			.run("new Promise((resolve) => { addEventListener('popstate', () => resolve()); history.back(); })");
		this.browser.run("release()");
		assertThat(this.browser.awaitText("1 job cancelled.")).doesNotContain("Stopped");
		this.browser.click("Close");
	}

	private static String address(String view) {
		return view.replace("job/waiting", "job/" + waiting).replace("job/failed", "job/" + failed);
	}

	private JobState state(UUID job) {
		return this.jobs.find(job).orElseThrow().state();
	}

	/**
	 * Enter a text, submit its form, and return the message at the field.
	 */
	private String refusalOf(String label, String text) throws Exception {
		this.browser.focus(label);
		if (this.browser.run("document.activeElement.type").asText().equals("datetime-local")) {
			this.browser.run("""
					document.activeElement.value = '%s';
					document.activeElement.dispatchEvent(new Event('input', { bubbles: true }))""".formatted(text));
		}
		else {
			this.browser.fill(label, text);
		}
		return this.browser.run("""
				(() => {
				  const field = document.activeElement;
				  field.form.requestSubmit();
				  return field.validationMessage;
				})()""").asText();
	}

	/**
	 * Let the next request whose body has a text take effect, but drop its answer, or
	 * replace it with that of a proxy.
	 */
	private void loseAnswerTo(String text, int status) throws Exception {
		this.browser.run("""
				const send = window.fetch;
				const status = %d;
				window.fetch = async (url, options) => {
				  const response = await send(url, options);
				  if (!options?.body?.includes('%s')) {
				    return response;
				  }
				  window.fetch = send;
				  return status ? new Response('', { status }) : Promise.reject(new TypeError('Failed to fetch'));
				}; 0""".formatted(status, text));
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Shop {

		@JobHandler(value = "ship", maxAttempts = 1)
		void ship(String order) {
			throw new IllegalStateException("No address for " + order);
		}

	}

}
