package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;

import javax.sql.DataSource;

import dev.workhorse.Queue;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The overview names trouble that makes no dead letter.
 */
@Tag(Kind.BROWSER)
class SilentTroublePageIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(Shop.class);

	private static final CountDownLatch end = new CountDownLatch(1);

	@AfterAll
	static void endTheExport() {
		end.countDown();
	}

	@Test
	void failingScheduleFailingListenerAndHangingJob() throws Exception {
		Jobs jobs = page.bean(Jobs.class);
		page.bean(RecurringJobs.class).put("stock", "stock.sync", "all", Recurrence.every(Duration.ofSeconds(1)));
		page.bean(Shop.class).events.publishEvent(new OrderPaid(7));
		page.bean(Queue.class).enqueue("export", "all");
		JdbcTemplate jdbc = page.bean(JdbcTemplate.class);
		Polling.await("the export").until(() -> jdbc.update("""
				update workhorse.job_run set started_at = started_at - interval '2 hours'
				where type = 'export' and state = 'running'""") == 1);
		Polling.await("three issues").until(() -> {
			jdbc.update("update workhorse.job_run set run_at = now() where type = 'receipt' and attempt < 3");
			return jobs.issues().items().size() == 3;
		});

		Browser browser = page.open("");
		assertThat(browser.awaitText("Three issues need attention")).contains("stock has not succeeded",
				"IllegalStateException: The warehouse is down", "1 × receipt is being retried",
				"1 × export seems to hang");
		assertThat(page.unfoldIssues()).contains("Each run replaces the failing one", "JobContext.progress");
		page.inspect("silent-trouble");

		browser.click("Jobs");
		browser.awaitText("IllegalStateException, then superseded");
	}

	@Test
	void scheduleThatIsPausedOrDroppedIsNamedUntilItIsResumedOrRemoved() throws Exception {
		Recurrence yearly = Recurrence.cron("0 0 0 1 1 *").zone("UTC");
		RecurringJobs schedules = page.bean(RecurringJobs.class);
		Workhorse oldRelease = Workhorse.builder(page.bean(DataSource.class))
			.handler(HandlerDefinition.of("archive", String.class, (value, job) -> value).recurring(yearly))
			.build();
		oldRelease.start();
		Polling.await("the declaration").until(() -> schedules.find("archive").isPresent());
		oldRelease.stop(Duration.ZERO);
		page.bean(JdbcTemplate.class)
			.update("update workhorse.recurring_job set declared_until = declared_until - interval '3 minutes'");
		schedules.put("inventory", "stock.sync", "all", yearly);
		schedules.pause("inventory", new Audit("ada", "stocktaking"));

		Browser browser = page.open("");
		assertThat(browser.awaitText("2 recurring jobs do not run")).contains("declares: archive.",
				"paused: inventory.");
		page.open("recurring").awaitText("No running node declares it");
		page.inspect("dropped-schedule");
		browser.click("Remove…");
		page.confirm("Remove");
		browser.awaitText("archive was removed.");
		browser.click("Resume…");
		page.confirmWithoutReason("Resume");
		browser.awaitText("inventory was resumed.");

		assertThat(schedules.find("archive")).isEmpty();
		assertThat(page.bean(Jobs.class).issues().items()).extracting(Issue::kind).doesNotContain("paused");
	}

	record OrderPaid(int order) {
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Shop {

		@Autowired
		ApplicationEventPublisher events;

		@JobHandler("stock.sync")
		void sync(String articles) {
			throw new IllegalStateException("The warehouse is down");
		}

		@DurableEventListener(id = "receipt")
		void sendReceipt(OrderPaid event) {
			throw new IllegalStateException("The mail server is down");
		}

		@JobHandler("export")
		void export(String articles) throws InterruptedException {
			end.await();
		}

	}

}
