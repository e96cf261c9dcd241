package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.workflow.Workflows;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Kind.BROWSER)
class LinksPageIntegrationTests {

	private static final EnqueueOptions.Schedulable NOW = EnqueueOptions.defaults();

	private static final EnqueueOptions.Schedulable LATER = NOW.delay(Duration.ofDays(1));

	@RegisterExtension
	static final PageFixture page = new PageFixture(Shop.class);

	private final Queue queue = page.bean(Queue.class);

	@Test
	void graphNamesWhatAJobWaitsForAndLeadsThere() throws Exception {
		UUID row = this.queue.enqueue("import.row", 1);
		UUID mail = this.queue.enqueue("invoice.mail", 1,
				NOW.after(this.queue.enqueue("invoice.render", 1, LATER)).afterEnd(row));
		this.queue.enqueue("invoice.archive", 1, NOW.after(mail));
		this.queue.enqueue("files.clean", 1, NOW.afterEnd(mail));
		Browser browser = page.open("job/" + mail);
		assertThat(browser.awaitText("Waiting for 1 of 2 prerequisites: invoice.render")).containsSubsequence(
				"scheduled", "must succeed", "succeeded", "must end", "this job", "invoice.archive", "files.clean");
		page.inspect("dependencies");
		browser.click("invoice.archive");
		browser.awaitText("Waiting for 1 prerequisite: invoice.mail");
	}

	@Test
	void groupShowsItsProgressAndCancelsItsMembers() throws Exception {
		List<EnqueueRequest> rows = IntStream.range(0, 20)
			.mapToObj((row) -> new EnqueueRequest("import.row", row, (row < 16) ? NOW : LATER))
			.toList();
		UUID group = page.bean(Workflows.class).enqueueGroup(new EnqueueRequest("import.done", 1), rows).jobId();
		Browser browser = page.open("job/" + group);
		browser.awaitText("16 of 20 ended · 15 succeeded · 1 failed");
		assertThat(browser.awaitText("and 15 more")).contains("Waiting for 4 of 20 members, including import.row");
		assertThat(
				browser.run("getComputedStyle(document.querySelector('progress')).getPropertyValue('--ends')").asText())
			.contains("93.75% + 6.25%");
		page.inspect("group");
		browser.click("Cancel members…");
		assertThat(browser.awaitText("Cancel 4 jobs?")).contains("This starts 1 other job", "import.done");
		page.confirm("Cancel 4 jobs");
		browser.awaitText("4 jobs cancelled.");
		browser.click("Close");
		browser.awaitText("20 of 20 ended · 15 succeeded · 1 failed · 4 cancelled");
	}

	@Test
	void failedDependentCountsAsADeadLetterAndSaysWhy() throws Exception {
		UUID row = this.queue.enqueue("import.row", 7);
		page.open("job/" + this.queue.enqueue("report", 1, NOW.after(row)))
			.awaitText("Prerequisite " + row + " failed");
		page.inspect("failed-dependent");
		MeterRegistry meters = page.bean(MeterRegistry.class);
		assertThat(meters.get("workhorse.dependents").tags("type", "report", "outcome", "failed").counter().count())
			.isOne();
		assertThat(meters.get("workhorse.dead.letters").tag("type", "report").counter().count()).isOne();
		Browser browser = page.open("failed");
		browser.awaitText("prerequisite-failed");
		page.inspect("failed-buttons");
		for (int width : List.of(1280, 700, 390)) {
			browser.look(width, 900, false);
			List<String> rows = browser
				.run("""
						[...document.querySelectorAll('td.buttons')].map((cell) => [...cell.querySelectorAll('button')]
						  .map((button) => button.innerText.split(/[ …]/)[0] + ' at ' + button.getBoundingClientRect().left))
						  .join('\\n')""")
				.asText()
				.lines()
				.toList();
			assertThat(rows).hasSizeGreaterThan(1).containsOnly(rows.get(0));
			assertThat(rows.get(0)).containsSubsequence("Run", "Start", "Dismiss");
		}
		page.open("failed?type=report").awaitText("1 job");
		Polling.await("one group")
			.until(() -> browser.run("document.querySelectorAll('td.buttons').length").asInt() == 1);
		browser.click("Run 1 again…");
		browser.awaitText("Run the prerequisite again");
		browser.click("Go back");
	}

	@Test
	void failedMembersRunAgainAndTheLastIsGivenUpInFourClicksEach() throws Exception {
		Shop.outOfStock = true;
		UUID order = this.queue.enqueue("order.split", 1);
		List<EnqueueRequest> parcels = IntStream.range(0, 12)
			.mapToObj((parcel) -> new EnqueueRequest("parcel.pack", parcel, NOW.after(order)))
			.toList();
		List<EnqueueRequest> members = new ArrayList<>(parcels);
		members.add(new EnqueueRequest("parcel.pack", -1, NOW.retryPolicy(RetryPolicy.fixed(Duration.ofDays(1)))));
		UUID group = page.bean(Workflows.class).enqueueGroup(new EnqueueRequest("order.ship", 1), members).jobId();
		UUID mail = this.queue.enqueue("order.mail", 4711, NOW.tags("shop-7").after(group));
		Polling.await("the members")
			.until(() -> page.bean(Workflows.class).progress(group).pending() == 1 && !page.bean(Jobs.class)
				.search(JobSearch.all().membersOf(group).retrying(), null, 1)
				.hits()
				.isEmpty());

		Browser browser = page.open("overview");
		browser.click("Workflows");
		assertThat(browser.awaitText("order.mail")).containsSubsequence("stuck", "order.mail", "shop-7", "4711",
				"parcel.pack", "failed", "Out of stock");
		page.inspect("workflows");
		browser.click("order.mail");
		assertThat(browser.awaitText("3 failed"))
			.containsSubsequence("order.split", "child of order.split", "order.ship", "Waiting for 1 of 13 members",
					"order.mail", "after success of order.ship")
			.contains("Out of stock", "Attempt 1 failed");
		page.inspect("workflow");
		Shop.outOfStock = false;
		browser.click("Run all failed again…");
		browser.awaitText("Run 3 jobs again?");
		page.confirm("Run 3 jobs again");
		browser.awaitText("3 jobs retried.");
		browser.click("Close");
		browser.awaitText("15 succeeded");
		browser.click("Search members");
		browser.awaitText("13 jobs found");

		browser.click("Workflows");
		browser.awaitText("The scale does not answer");
		browser.click("parcel.pack");
		browser.awaitText("Show workflow");
		browser.click("Cancel…");
		browser.awaitText("This starts 1 other job with nothing left to wait for: order.ship.");
		page.inspect("consequences");
		page.confirm("Cancel the job");
		browser.awaitText("The job was cancelled.");
		browser.click("Show workflow");
		browser.awaitText("18 of 18 jobs ended");
		assertThat(page.bean(Jobs.class).find(mail).orElseThrow().state()).isEqualTo(JobState.SUCCEEDED);
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		static volatile boolean outOfStock;

		@JobHandler("order.split")
		void split(JobContext job) {
			job.invokeChild("reserve", "stock.reserve", 1);
			job.invokeChild("charge", "card.charge", 1);
			job.awaitChild("reserve", Void.class);
			job.awaitChild("charge", Void.class);
		}

		@JobHandler("stock.reserve")
		void reserve() {
		}

		@JobHandler("card.charge")
		void charge() {
		}

		@JobHandler("parcel.pack")
		void pack(int parcel) {
			if (parcel < 0) {
				throw new IllegalStateException("The scale does not answer");
			}
			if (outOfStock && parcel % 4 == 0) {
				throw new PermanentFailureException("Out of stock");
			}
		}

		@JobHandler("order.ship")
		void ship() {
		}

		@JobHandler("order.mail")
		void mail() {
		}

		@JobHandler("import.row")
		void importRow(int row) {
			if (row == 7) {
				throw new PermanentFailureException("Unknown currency");
			}
		}

	}

}
