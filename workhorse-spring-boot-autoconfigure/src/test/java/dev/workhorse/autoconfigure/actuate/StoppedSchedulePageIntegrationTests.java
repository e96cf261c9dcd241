package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import dev.workhorse.RetryPolicy;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An operator stops a schedule whose last run is being retried.
 */
@Tag(Kind.BROWSER)
class StoppedSchedulePageIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(WebNode.class, "workhorse.worker.enabled=false",
			"spring.datasource.hikari.maximum-pool-size=12");

	private final Browser browser = page.browser();

	@AutoClose
	private final Deployment workers = new Deployment(page.bean(DataSource.class));

	private final List<UUID> attempts = new CopyOnWriteArrayList<>();

	private UUID run;

	@BeforeEach
	void failOneRun() {
		this.workers.deploy(List.of(HandlerDefinition.of("letter", String.class, (to, job) -> {
			this.attempts.add(job.jobId());
			throw new IllegalStateException("The printer did not answer");
		}).retryPolicy(RetryPolicy.fixed(Duration.ofMinutes(1)))));
		RecurringJobs schedules = page.bean(RecurringJobs.class);
		schedules.put("letters", "letter", "ada", Recurrence.cron("0 0 6 * * *"));
		schedules.runNow("letters", new Audit("bob", "test"));
		Polling.await("the first attempt").until(() -> !this.attempts.isEmpty());
		this.run = TestJobStore.awaitState(page.context(), this.attempts.get(0), JobState.SCHEDULED).id();
	}

	@ParameterizedTest
	@CsvSource({ "Pause, letters is paused.", "Remove, letters was removed." })
	void retryStillRunsUntilTheOperatorFollowsTheLink(String action, String result) throws Exception {
		page.open("recurring").click(action + "…");
		this.browser.awaitText("goes on with its retries. To stop it too, open that run and cancel it.");
		page.inspect("schedule-" + action);
		page.confirm(action);
		this.browser.awaitText(result);
		page.inspect("schedule-after-" + action);
		this.workers.pass(Duration.ofMinutes(2));
		Polling.await("the retry").until(() -> this.attempts.size() == 2);
		TestJobStore.awaitState(page.context(), this.run, JobState.SCHEDULED);
		cancelTheRun();
	}

	@Test
	void dialogLeadsToTheRunOnlyWhileItIsUnfinished() throws Exception {
		page.open("recurring").click("Pause…");
		cancelTheRun();
		page.open("recurring").click("Pause…");
		assertThat(this.browser.awaitText("It creates no new run")).doesNotContain("open that run");
	}

	private void cancelTheRun() throws Exception {
		this.browser.click("open that run");
		this.browser.click("Cancel…");
		page.confirm("Cancel");
		TestJobStore.awaitState(page.context(), this.run, JobState.CANCELLED);
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WebNode {

	}

}
