package dev.workhorse.autoconfigure.actuate;

import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.autoconfigure.health.HealthDetails;
import dev.workhorse.autoconfigure.internal.AllIssues;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.JobStore;
import dev.workhorse.runtime.JobStores;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TenantScope;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three tenants: one is well, one has old trouble, and the provider of one is down.
 */
@Tag(Kind.BROWSER)
class TenantPageIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(Tenants.class, "workhorse.metrics.interval=1s",
			"workhorse.metrics.per-store=true");

	private final Workhorse workhorse = page.bean(Workhorse.class);

	@Test
	void listLeadsToTheWorstTenantAndEveryViewAgrees() throws Exception {
		enqueue("acme", "invoice.send", 3);
		enqueue("acme", "label.print", 1);
		enqueue("zenith", "crm.sync", 10);
		this.workhorse.inStore("acme", () -> this.workhorse.jobs().pause("reports", new Audit("ada", "month end")));
		List<String> ofAcme = List.of("3 × invoice.send failed", "No handler for label.print", "reports is paused");
		List<String> all = Stream.concat(Stream.of("10 × crm.sync are being retried"), ofAcme.stream()).toList();
		Polling.await("the issues")
			.until(() -> Stream.of("zenith", "acme", "globex").flatMap(this::issues).map(Issue::summary).toList(),
					all::equals);
		assertHealthAndMetersAgree(all);

		Browser browser = page.open("");
		Polling.await("the list")
			.until(() -> texts(browser, ".store-issues a"), List.of("10 × crm.sync are being retried",
					"No handler for label.print", "3 × invoice.send failed", "reports is paused")::equals);
		assertThat(texts(browser, ".store-issues .intended + a")).containsExactly("reports is paused");
		assertThat(browser.text()).contains("2 of 3 stores need attention")
			.containsSubsequence("zenith", "acme", "globex", "No issues");
		page.inspect("stores");
		assertThat(browser.text()).contains("reports is paused by an operator");
		assertSlowStoreIsNoIssue(browser);
		browser.click("3 × invoice.send failed");
		Polling.await("the overview")
			.until(() -> texts(browser, ".issues strong"),
					List.of("No handler for label.print", "3 × invoice.send failed")::equals);
		browser.click("Stores");
		browser.click("zenith");
		browser.click("Jobs");
		browser.awaitText("Attempt 1 failed. The next one starts at");
		assertThat(texts(browser, ".job-rows .state")).containsOnly("retrying");
		page.inspect("retrying-jobs");
		browser.click("Stores");

		// The drill: four clicks.
		browser.click("10 × crm.sync are being retried");
		browser.awaitText("Each job has failed once so far");
		browser.click("More");
		page.bean(Tenants.class).down = false;
		browser.click("Retry all now");
		page.completeBulkAction("Run 10 jobs now");
		Polling.await("the jobs")
			.until(() -> this.workhorse.inStore("zenith", Internals.of(this.workhorse).jobs()::countFinished)
				.getOrDefault(JobState.SUCCEEDED, 0L) == 10);
		browser.awaitText("Everything is on time");

		this.workhorse.inStore("globex", () -> {
			this.workhorse.recurringJobs().put("sync", "crm.sync", 1, Recurrence.cron("0 0 0 1 1 *").zone("UTC"));
			return this.workhorse.recurringJobs().pause("sync", new Audit("ada", "audit"));
		});
		this.workhorse.inStore("globex",
				() -> this.workhorse.jobs()
					.partPauses()
					.pause(QueuePart.ofType("default", "crm.sync"), new Audit("ada", "audit")));
		assertThat(page.open("").awaitText("crm.sync is paused in default")).contains("1 recurring job does not run");
	}

	private void assertSlowStoreIsNoIssue(Browser browser) throws Exception {
		try (Connection migration = page.bean(DataSource.class).getConnection();
				Statement lock = migration.createStatement()) {
			// Only the reports read this table while the store is idle.
			lock.execute("begin; lock table globex.checkpoint");
			assertThat(browser.awaitText("Slow to answer")).contains("2 of 3 stores need attention; ");
			assertThat(HealthDetails.of(this.workhorse)).containsEntry("issuesAsOf", "not read yet");
			assertThat(new AllIssues(this.workhorse).readAndCache().missingStores()).isPositive();
			lock.execute("rollback");
		}
	}

	private void assertHealthAndMetersAgree(List<String> summaries) {
		Polling.await("the health details")
			.untilAsserted(() -> assertThat(HealthDetails.of(this.workhorse).get("issues"))
				.asInstanceOf(InstanceOfAssertFactories.list(String.class))
				.map((line) -> line.replaceAll("^\\w+: | since .*", ""))
				.isEqualTo(summaries));
		for (String store : List.of("acme", "globex", "zenith")) {
			Map<String, Double> kinds = issues(store)
				.collect(Collectors.toMap(Issue::kind, (issue) -> 1.0, Double::sum));
			Polling.await("the gauges of " + store)
				.until(() -> page.bean(MeterRegistry.class)
					.find("workhorse.issues")
					.tag("store", store)
					.gauges()
					.stream()
					.filter((gauge) -> gauge.value() > 0)
					.collect(Collectors.toMap((gauge) -> gauge.getId().getTag("kind"), Gauge::value)), kinds::equals);
		}
	}

	private Stream<Issue> issues(String store) {
		return this.workhorse.inStore(store, this.workhorse.jobs()::issues).items().stream();
	}

	private void enqueue(String store, String type, int jobs) {
		this.workhorse.inStore(store,
				() -> this.workhorse.queue()
					.enqueueAll(IntStream.range(0, jobs)
						.mapToObj((job) -> new EnqueueRequest(type, job, EnqueueOptions.defaults()))
						.toList()));
	}

	private static List<String> texts(Browser browser, String selector) throws Exception {
		return browser.run("[...document.querySelectorAll('%s')].map((found) => found.textContent)".formatted(selector))
			.valueStream()
			.map((text) -> text.asText())
			.toList();
	}

	@EnableAutoConfiguration
	static class Tenants extends TenantScope implements JobStores {

		volatile boolean down = true;

		@Override
		public List<JobStore> all() {
			return List.of(JobStore.named("acme").inSchema("workhorse"), JobStore.named("globex").inSchema("globex"),
					JobStore.named("zenith").inSchema("zenith"));
		}

		@JobHandler("invoice.send")
		void send(Integer invoice) {
			throw new PermanentFailureException("The address is missing");
		}

		@JobHandler("crm.sync")
		void sync(Integer contact) {
			if (this.down) {
				throw new RetryLaterException("The CRM does not answer", Duration.ofHours(1));
			}
		}

	}

}
