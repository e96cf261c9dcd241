package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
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

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Shows, cancels and erases the jobs of one concurrency key, in a shop without tags.
 */
@Tag(Kind.BROWSER)
class CustomerPageIntegrationTests {

	private static final Audit AUDIT = new Audit("ada", "test");

	@RegisterExtension
	static final PageFixture page = new PageFixture(Shop.class);

	private final Jobs jobs = page.bean(Jobs.class);

	private final Queue queue = page.bean(Queue.class);

	@Test
	void customerIsErasedAndEveryJobOfSimilarKeysRunsOnce() throws Exception {
		List<QueuePart> held = Stream.of("pack", "listener", "subscriber", "digest")
			.map((type) -> QueuePart.ofType("default", type))
			.toList();
		held.forEach((part) -> this.jobs.partPauses().pause(part, AUDIT));
		List.of("acme", "acme-eu", "Acme").forEach(this::startWork);
		Browser browser = filterBy("acme");
		assertThat(browser.awaitText("5 jobs found").replaceAll("\\s+", " "))
			.contains("all 5", "waiting to run 4", "succeeded 1")
			.doesNotContain("acme-eu", "Acme");
		page.inspect("customer");
		browser.click("Erase data…");
		assertThat(browser.awaitText("Some of the selected jobs")).contains("Remove digest-acme")
			.doesNotContain("digest-acme-eu", "digest-Acme");
		browser.run("document.querySelector('.erase-schedules input').click()");
		page.inspect("customer-erase");
		page.confirm("Erase 5 jobs");
		browser.awaitText("finds no more jobs");
		browser.click("Close");
		browser.awaitText("No jobs found");
		assertThat(browser.run("performance.getEntriesByType('resource').map(({ name }) => name).join()").asText())
			.contains("/search?")
			.doesNotContain("=acme");

		held.forEach((part) -> this.jobs.partPauses().resume(part, AUDIT));
		List<String> expected = held.stream()
			.flatMap((part) -> Stream.of(part.type() + " acme-eu", part.type() + " Acme"))
			.toList();
		Polling.await("the other customers")
			.untilAsserted(() -> assertThat(page.bean(Shop.class).ran).containsExactlyInAnyOrderElementsOf(expected));
		assertThat(page.bean(RecurringJobs.class).find("digest-acme")).isEmpty();
	}

	private void startWork(String customer) {
		Order order = new Order(customer);
		TestJobStore.awaitState(page.context(), this.queue.enqueue("order", order), JobState.SUCCEEDED);
		page.context().publishEvent(order);
		page.bean(Conductor.class).emit("ordered", order);
		RecurringJobs schedules = page.bean(RecurringJobs.class);
		schedules.put("digest-" + customer, "digest", order, Recurrence.cron("0 0 0 29 2 *"));
		schedules.runNow("digest-" + customer, AUDIT);
		Polling.await("her jobs")
			.until(() -> this.jobs.stream(JobSearch.all().withConcurrencyKey(customer)).count() == 5);
	}

	@Test
	void keyOfAJobAReasonAPauseOrAMatchLeadsToItsJobs() throws Exception {
		UUID job = schedule("globex");
		schedule("globex-eu");
		this.jobs.partPauses().pause(QueuePart.ofKey("default", "globex"), AUDIT);
		Map<String, String> links = Map.of("job/" + job, "globex", "jobs?ids=" + job, "globex", "pauses", "globex",
				"jobs?q=globex&oldestFirst=true", "only this key", "jobs?state=scheduled&keyOf=" + job,
				"Show all jobs of this key");
		for (Map.Entry<String, String> link : links.entrySet()) {
			Browser browser = page.open(link.getKey());
			browser.click(link.getValue());
			awaitAddress("#/jobs?concurrencyKey=globex");
			assertThat(browser.awaitText("1 job found")).contains("Erase data…");
			browser.run("history.back()");
			browser.awaitText(link.getValue());
			Polling.await("the earlier view")
				.until(() -> !browser.run("location.hash").asText().contains("concurrencyKey"));
		}
	}

	@Test
	void oddKeySurvivesTheFilterAndIsCancelledAlone() throws Exception {
		UUID odd = schedule("ü+%&?\n#1 ");
		UUID trimmed = schedule("ü+%&?#1");
		Browser browser = page.open("job/" + odd);
		browser.click("\"ü");
		browser.click("Filters");
		browser.fill("Queue", "default");
		page.inspect("customer-filters");
		browser.click("Apply");
		browser.awaitText("queue default");
		browser.click("Cancel");
		page.completeBulkAction("Cancel 1 job");
		assertThat(List.of(odd, trimmed)).map(this::state).containsExactly(JobState.CANCELLED, JobState.SCHEDULED);
	}

	@Test
	void maskedKeyIsRefusedButLeadsToItsJobsThroughOneOfThem() throws Exception {
		UUID job = schedule("secret-1");
		UUID other = schedule("secret-2");
		this.jobs.partPauses().pause(QueuePart.ofKey("default", "secret-1"), AUDIT);
		for (String key : List.of("secret-1", "secret-without-jobs")) {
			assertThat(filterBy(key).awaitText("needs the right to see that key")).doesNotContain("Erase data…",
					"reminder");
		}
		page.inspect("customer-masked");
		Browser browser = page.open("pauses");
		browser.awaitText("hidden");
		assertThat(browser.takeComplaints()).allMatch((complaint) -> complaint.contains("400"));
		assertThat(browser.run("document.querySelectorAll('[href*=hidden]').length").asInt()).isZero();
		page.open("job/" + job).click("hidden");
		assertThat(browser.awaitText("1 job found")).doesNotContain("secret", "Erase data…");
		awaitAddress("#/jobs?keyOf=" + job);
		browser.run("document.querySelector('.job-rows [type=checkbox]').click()");
		browser.click("Erase data…");
		page.confirm("Erase 1 job");
		browser.awaitText("finds no more jobs");
		assertThat(List.of(job, other)).map(this::state).containsExactly(JobState.CANCELLED, JobState.SCHEDULED);
		browser.open("about:blank");
		assertThat(browser.takeComplaints()).allMatch((complaint) -> complaint.matches("(?s).*40[04].*"));
	}

	@Test
	void reasonMayContainAShortKeyButNotNameIt() throws Exception {
		schedule("7");
		Browser browser = filterBy("7");
		browser.click("Erase data…");
		browser.awaitText("Selected:");
		browser.fill("Reason", "Customer 7 asked");
		assertThat(browser.run("document.activeElement.validationMessage").asText()).contains("The reason is kept");
		page.completeBulkAction("Erase 1 job");
	}

	@Test
	void typedKeyKeepsItsSpaces() throws Exception {
		schedule("initech");
		assertThat(filterBy("initech ").awaitText("with its case and spaces")).contains("No jobs found");
	}

	@Test
	void searchForANounAndANumberOffersTheNumber() throws Exception {
		this.queue.enqueue("reminder", 4711, EnqueueOptions.defaults().delay(Duration.ofDays(1)));
		Browser browser = page.open("jobs");
		browser.awaitText("Filters");
		browser.type("q", "order 4711");
		browser.click("Search");
		browser.awaitText("Search for 4711 alone");
		browser.click("4711");
		browser.awaitText("1 job found");
	}

	private static Browser filterBy(String key) throws Exception {
		Browser browser = page.open("jobs");
		browser.click("Filters");
		browser.fill("Concurrency key", key);
		browser.click("Apply");
		Polling.await("the filter")
			.until(() -> browser.run("document.querySelector('.job-criteria').innerText").asText().contains(key));
		return browser;
	}

	private static void awaitAddress(String hash) {
		Polling.await("the address").until(() -> page.browser().run("location.hash").asText(), hash::equals);
	}

	private UUID schedule(String key) {
		return this.queue.enqueue("reminder", 1,
				EnqueueOptions.defaults().concurrencyKey(key).delay(Duration.ofDays(1)));
	}

	private JobState state(UUID job) {
		return this.jobs.find(job).orElseThrow().state();
	}

	record Order(@ConcurrencyKey String customer) {
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Shop {

		final List<String> ran = new CopyOnWriteArrayList<>();

		@Bean
		SanitizingFunction secretKeys() {
			return (data) -> (String.valueOf(data.getValue()).startsWith("secret")) ? data.withValue("hidden") : data;
		}

		@JobHandler("order")
		void order(Order order, JobContext job) {
			job.invokeChild("pack", "pack", order);
		}

		@JobHandler("pack")
		void pack(Order order) {
			this.ran.add("pack " + order.customer());
		}

		@JobHandler("digest")
		void digest(Order order) {
			this.ran.add("digest " + order.customer());
		}

		@DurableEventListener(id = "listener")
		void listen(Order order) {
			this.ran.add("listener " + order.customer());
		}

		@JobHandler(value = "subscriber", event = "ordered")
		void subscribe(Order order) {
			this.ran.add("subscriber " + order.customer());
		}

	}

}
