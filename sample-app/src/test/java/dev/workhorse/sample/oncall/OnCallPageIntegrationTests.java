package dev.workhorse.sample.oncall;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.sample.RunningSample;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import org.springframework.context.annotation.Primary;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Does in a browser what the sample's home page and README say, on a shop with workers.
 */
@NullMarked
@EnabledIf(value = "dev.workhorse.testsupport.Browser#isPresent",
		disabledReason = "There is no Chromium to look at the page with")
@Tag(Kind.BROWSER)
class OnCallPageIntegrationTests {

	@AutoClose
	private final RunningSample shop = RunningSample.start("sample.feed=false", "server.address=127.0.0.1",
			"workhorse.worker.shutdown-grace=0s", "spring.main.sources=" + SteppedArchive.class.getName());

	private final SteppedArchive archive = this.shop.bean(SteppedArchive.class);

	private final Browser browser;

	OnCallPageIntegrationTests() throws Exception {
		this.browser = Browser.shared();
	}

	@AfterEach
	void leaveThePage() throws Exception {
		this.browser.open("about:blank");
		assertThat(this.browser.takeComplaints()).isEmpty();
	}

	@Test
	void slowedCustomerRunsOneExportAtATimeUntilHerPlanReturns() throws Exception {
		startExports();
		this.browser.click("Slow down…");
		assertThat(this.browser.awaitText("Plan\t4")).contains("The key margaret in the queue exports", "Queue\t1");
		this.browser.fill("Concurrency", "1");
		this.browser.screenshot("sample-slow-down");
		confirm("Apply");
		this.browser.awaitText("The limits are overridden");
		this.browser.click("Close");

		this.archive.finish(4);
		for (int started = 5; started < 10; started++) {
			this.archive.awaitStarts(started);
			this.archive.finish(1);
		}
		this.archive.awaitStarts(10);
		assertThat(this.archive.starts.subList(4, 10)).extracting(Start::running).containsOnly(1);

		this.browser.click("Queues");
		this.browser.awaitText("margaret in exports");
		this.browser.screenshot("sample-overrides");
		this.browser.click("Remove override…");
		this.browser.fill("Your name", "ada");
		this.browser.click("Remove");
		Polling.await("her plan").until(this.archive.running::get, (running) -> running == 4);
	}

	@Test
	void exportWithAHigherPriorityStartsNext() throws Exception {
		startExports();
		this.browser.click("Change priority…");
		this.browser.fill("Priority", "10");
		this.browser.click("Continue");
		confirm("Change the priority of 1 job");
		this.browser.click("Close");
		this.archive.finish(1);
		this.archive.awaitStarts(5);
		assertThat(this.archive.starts.get(4).invoice()).isEqualTo(600);
		this.archive.finish(4);
		this.browser.awaitText("margaret-600.pdf");
	}

	private void startExports() throws Exception {
		chooseOnHomePage("Start the exports");
		this.archive.awaitStarts(4);
		this.browser.awaitText("has reached its own concurrency of 4");
		this.browser.screenshot("sample-export");
		Polling.await("an export on the free plan")
			.until(() -> this.shop.count(
					"select count(*) from workhorse.job_run where state = 'running' and concurrency_key = 'ken'") == 1);
	}

	@Test
	void newslettersOfAMisspeltQueueAreSentOnceTheyAreMoved() throws Exception {
		chooseOnHomePage("Misspell the queue");
		this.browser.awaitText("No running node handles this type in the queue mial");
		this.browser.screenshot("sample-misspelt");
		this.browser.click("Move…");
		this.browser.choose("To queue", "mail");
		this.browser.click("Continue");
		this.browser.awaitText("Move 12 jobs to mail?");
		this.browser.screenshot("sample-move");
		confirm("Move 12 jobs");
		this.browser.click("Close");
		Polling.await("the newsletters").until(() -> this.shop.count("""
				select count(*) from workhorse.job join workhorse.job_outcome on job_id = id
				where queue = 'mail' and state = 'succeeded'""") == 12);
	}

	@Test
	void goLiveCheckIsMetAfterARestartWithItsFix() throws Exception {
		String fix = "spring.datasource.hikari.data-source-properties.socketTimeout=30";
		chooseOnHomePage("Open the go-live check");
		assertThat(this.browser.awaitText("socket-timeout is open")).contains("socketTimeout=30", "metrics is open");
		this.browser.screenshot("sample-go-live");

		this.browser.open("about:blank");
		this.shop.restart(fix);
		chooseOnHomePage("Open the go-live check");
		assertThat(this.browser.awaitText("metrics is open")).doesNotContain("socket-timeout is open");
	}

	private void chooseOnHomePage(String control) throws Exception {
		this.browser.look(1280, 900, false);
		this.browser.open(this.shop.url());
		this.browser.awaitText("Be on call for the sample shop");
		// The controls open the tab of this name, and the browser drives only one.
		this.browser.run("window.name = 'workhorse'");
		this.browser.click(control);
	}

	private void confirm(String button) throws Exception {
		this.browser.fill("Your name", "ada");
		this.browser.confirm(button, "On call");
	}

	/**
	 * Ends Margaret's exports when the test says so, oldest first, and no others.
	 */
	@Primary
	static class SteppedArchive extends InvoiceArchive {

		private final List<Start> starts = new CopyOnWriteArrayList<>();

		private final AtomicInteger running = new AtomicInteger();

		private final Semaphore mayFinish = new Semaphore(0, true);

		SteppedArchive() {
			super(Duration.ZERO);
		}

		@Override
		String read(String customer, int invoice) throws InterruptedException {
			if (customer.equals("margaret")) {
				this.starts.add(new Start(invoice, this.running.incrementAndGet()));
				this.mayFinish.acquire();
				this.running.decrementAndGet();
			}
			else {
				new Semaphore(0).acquire();
			}
			return super.read(customer, invoice);
		}

		void finish(int exports) {
			this.mayFinish.release(exports);
		}

		void awaitStarts(int count) {
			Polling.await("Margaret's exports").until(this.starts::size, (size) -> size >= count);
		}

	}

	/**
	 * The start of an export, and how many of hers ran from then on.
	 */
	private record Start(int invoice, int running) {

	}

}
