package dev.workhorse.autoconfigure.actuate;

import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An operator follows a dead letter to its failure job and back, in a real browser.
 */
@Tag(Kind.BROWSER)
class FailurePageIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(Application.class);

	@Test
	void failedRefundIsRunAgainAndThenTheOrderCanOnlyStartOver() throws Exception {
		UUID order = page.bean(Queue.class).enqueue("order.fulfil", 7);
		UUID refund = TestJobStore.awaitState(page.context(), order, JobState.FAILED).failureJob();
		TestJobStore.awaitState(page.context(), refund, JobState.FAILED);
		Browser browser = page.open("job/" + order);
		browser.awaitText("Its failure job has failed, too.");
		assertThat(browser.text()).doesNotContain("Run again…", "Start over…");
		page.inspect("failure-job-open");
		browser.click("failure job");
		browser.awaitText("It runs the failure handler for a job that failed or was cancelled.");
		page.inspect("failure-job");
		page.bean(Application.class).bankIsDown = false;
		browser.click("Run again…");
		page.confirm("Run again");
		browser.awaitText("Attempt 1 succeeded");
		browser.click("a job that failed or was cancelled");
		browser.awaitText("Its failure job has succeeded. Steps of this job were undone, so it can only start over.");
		assertThat(browser.text()).contains("Steps undone by its failure handler").doesNotContain("Run again…");
		page.inspect("failure-compensated");
		assertThat(page.open("overview").awaitText("1 job cannot run again")).doesNotContain("again…");
		assertThat(page.open("failed").awaitText("failure job has succeeded")).contains("Start over")
			.doesNotContain("again…", "none yet");
		page.inspect("failure-follow-up");
		browser.click("failure job");
		browser.click("a job that failed or was cancelled");
		browser.awaitText("so it can only start over");
		browser.click("Start over…");
		page.confirm("Start over");
		browser.awaitText("It will run again as a new job");
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		volatile boolean bankIsDown = true;

		@JobHandler("order.fulfil")
		void fulfil(JobContext job) {
			job.checkpoint("charge", String.class, () -> "charge-1");
			throw new PermanentFailureException("No such address");
		}

		@JobFailureHandler(value = "order.fulfil", maxAttempts = 1)
		void refund(JobFailure failure) {
			if (this.bankIsDown) {
				throw new IllegalStateException("The bank is down");
			}
			failure.compensated();
		}

	}

}
