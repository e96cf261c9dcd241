package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.workflow.Workflows;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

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
		browser.awaitText("Cancel 4 jobs?");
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
		Browser browser = page.open("failed?type=report");
		assertThat(browser.awaitText("Run 1 again…")).containsSubsequence("Dismiss…", "Run 1 again…");
		browser.click("Run 1 again…");
		browser.awaitText("Run the prerequisite again");
		browser.click("Go back");
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		@JobHandler("import.row")
		void importRow(int row) {
			if (row == 7) {
				throw new PermanentFailureException("Unknown currency");
			}
		}

	}

}
