package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Semaphore;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the erase dialog shows what it reaches, and what is left afterwards.
 */
@Tag(Kind.BROWSER)
class ErasePageIntegrationTests {

	@RegisterExtension
	static final PageFixture page = new PageFixture(Shop.class);

	private final Jobs jobs = page.bean(Jobs.class);

	private final Queue queue = page.bean(Queue.class);

	private final Conductor conductor = page.bean(Conductor.class);

	@Test
	void longCountBeginsWithTheRelativesAndTheResultNamesAHandlerThatStillRuns() throws Exception {
		EnqueueOptions hers = EnqueueOptions.defaults().tags("customer:7");
		UUID export = this.queue.enqueue("export", 7, hers);
		this.conductor.invoke("stock.sync", 7, InvokeOptions.latest("product-4711").tags("customer:7"));
		page.bean(RecurringJobs.class).put("digest-7", "letter", 7, Recurrence.cron("0 0 0 29 2 *").tags("customer:7"));
		Polling.await("the child").until(() -> !this.jobs.steps(export).isEmpty());
		try {
			Browser browser = page.open("jobs?tag=customer:7");
			browser.look(1280, 640, false);
			browser.click("Erase data…");
			assertThat(browser.awaitText("Selected:")).containsSubsequence("Erase 2 jobs and 1 related job?",
					"erases 1 other job", "cancels 2 jobs with unfinished work", "Keys that drop requests",
					"Remove digest-7", "Backups");
			assertThat(browser.run("document.querySelector('dialog').scrollTop").asInt()).isZero();
			page.inspect("erase-long");
			page.confirm("Erase 2 jobs");
			assertThat(browser.awaitText("finds no more jobs"))
				.contains("1 handler of an erased job has not returned: export");
			page.inspect("erase-running");
		}
		finally {
			Shop.exports.release();
		}
		assertThat(this.jobs.find(export).orElseThrow().state()).isEqualTo(JobState.CANCELLED);
	}

	@Test
	void keyOfAJobThatWasSkippedIsNotReleased() throws Exception {
		InvokeOptions product = InvokeOptions.dedupeKey("product-4712").delay(Duration.ofHours(1));
		UUID job = this.conductor.invoke("stock.sync", 8, product.tags("customer:8"));
		Browser browser = page.open("jobs?tag=customer:8");
		browser.click("Erase data…");
		browser.awaitText("Keys that drop requests");
		this.conductor.invoke("stock.sync", 9, product.tags("customer:9"));
		page.confirm("Erase 1 job");
		browser.awaitText("Skipped 1 job");
		browser.click("Release");
		browser.awaitText("Its job was not erased");
		assertThat(this.jobs.find(job).orElseThrow().key()).isNotNull();
	}

	@Test
	void keysCanStillBeReleasedAfterAReload() throws Exception {
		InvokeOptions product = InvokeOptions.latest("product-4713");
		UUID job = this.conductor.invoke("stock.sync", 10, product.tags("customer:10"));
		Browser browser = page.open("jobs?tag=customer:10");
		browser.click("Erase data…");
		browser.awaitText("Keys that drop requests");
		// Only after the confirmation, or a regular refresh could reload the page first.
		browser.run("""
				document.addEventListener('click', () => {
				  window.fetch = () => { location.reload(); return new Promise(() => {}); };
				}, { capture: true })""");
		page.confirm("Erase 1 job");
		browser.awaitText("1 job erased.");
		browser.click("Release");
		browser.awaitText("Released");
		assertThat(this.conductor.invoke("stock.sync", 11, product)).isNotEqualTo(job);
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Shop {

		static final Semaphore exports = new Semaphore(0);

		@JobHandler("export")
		void export(int customer, JobContext job) {
			job.invokeChild("notify", "letter", customer);
			exports.acquireUninterruptibly();
		}

	}

}
