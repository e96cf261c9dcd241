package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An operator sees stored failures, held jobs and the failure job of a cancelled job, in
 * a real browser.
 */
@Tag(Kind.BROWSER)
class StepsPageIntegrationTests {

	private static final Audit ADA = new Audit("ada", "ticket 4711");

	@RegisterExtension
	private static final PageFixture page = new PageFixture(Application.class);

	private final Application application = page.bean(Application.class);

	private final Jobs jobs = page.bean(Jobs.class);

	@AfterEach
	void deployTheOriginal() {
		this.application.checksFraud = false;
		this.application.masksErrors = false;
	}

	private UUID startWaitingJob() {
		UUID job = page.bean(Queue.class).enqueue("order.pay", 7);
		TestJobStore.awaitState(page.context(), job, JobState.WAITING);
		return job;
	}

	@Test
	void storedFailuresAreShownMaskedAndErased() throws Exception {
		UUID job = startWaitingJob();
		assertThat(page.open("job/" + job).awaitText("IllegalStateException: Card 4111 was declined on try 1"))
			.contains("IllegalStateException: Card 4111 was declined on try 2",
					"Step charge failed, and the handler went on");
		page.browser().run("document.querySelector('[aria-label=Steps]').scrollIntoView()");
		page.inspect("stored-failures");
		String json = page.browser()
			.run("fetch(location.pathname.replace(/workhorse.*/, 'workhorse/jobs/%s')).then((answer) => answer.text())"
				.formatted(job))
			.asText();
		assertThat(json).contains("\"errorType\":\"java.lang.IllegalStateException\"", "declined on try 2")
			.doesNotContain("\"java\"")
			.doesNotContainIgnoringCase("u001f");
		this.application.masksErrors = true;
		assertThat(page.open("job/" + job).awaitText("IllegalStateException: ******")).doesNotContain("Card 4111");
		this.application.masksErrors = false;
		this.jobs.erase(JobSearch.all().among(List.of(job)), ADA);
		assertThat(page.open("job/" + job).awaitText("Erased")).doesNotContain("Card 4111", "IllegalStateException");
	}

	@Test
	void heldJobNamesItsStepAndCuresAlthoughErrorsAreMasked() throws Exception {
		UUID job = startWaitingJob();
		this.application.masksErrors = true;
		this.application.checksFraud = true;
		this.jobs.runNow(job, ADA);
		TestJobStore.awaitState(page.context(), job, JobState.SCHEDULED);
		Browser browser = page.open("overview");
		assertThat(browser.awaitText("1 × order.pay is held")).contains("Stopped", "'check-fraud' is new",
				"job.changed(");
		page.inspect("held-issue");
		browser.click("View");
		assertThat(browser.awaitText("It is held. The step 'check-fraud' is new")).contains("job.changed(",
				"job.stepsInAnyOrder()");
		page.inspect("held-job");
		this.application.checksFraud = false;
		browser.click("Run now…");
		page.confirm("Run now");
		assertThat(browser.awaitText("Attempt 1 succeeded")).doesNotContain("It is held");
	}

	@Test
	void cancellationAnnouncesTheFailureJobAndLinksToIt() throws Exception {
		UUID job = startWaitingJob();
		Browser browser = page.open("job/" + job);
		browser.click("Cancel…");
		browser.awaitText("runs the failure handler of 1 job");
		page.confirm("Cancel the job");
		browser.awaitText("Its failure job has succeeded. Steps of this job were undone.");
		page.inspect("cancelled-and-undone");
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		volatile boolean checksFraud;

		volatile boolean masksErrors;

		@Bean
		SanitizingFunction errors() {
			return (data) -> (this.masksErrors && data.getKey().equals("error.message")) ? data.withSanitizedValue()
					: data;
		}

		@JobHandler("order.pay")
		void pay(JobContext job) {
			job.effect("reserve", String.class, () -> "R1");
			for (int tries = 1; tries <= 2; tries++) {
				String message = "Card 4111 was declined on try " + tries;
				try {
					job.effect("charge", String.class, () -> {
						throw new IllegalStateException(message);
					});
				}
				catch (IllegalStateException ex) {
					job.log("The charge has failed");
				}
			}
			if (this.checksFraud) {
				job.checkpoint("check-fraud", String.class, () -> "fine");
			}
			job.sleep("grace-period", Duration.ofDays(1));
		}

		@JobFailureHandler(value = "order.pay", onCancel = true)
		void release(JobFailure failure) {
			failure.compensated();
		}

	}

}
