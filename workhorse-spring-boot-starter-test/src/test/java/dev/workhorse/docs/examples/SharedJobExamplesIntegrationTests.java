package dev.workhorse.docs.examples;

import java.time.Duration;
import java.time.YearMonth;
import java.util.UUID;
import java.util.function.Function;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.docs.examples.FaultyHandlers.Rebuild;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.internal.operations.start.StartRequest;
import dev.workhorse.operations.JobState;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.test.CrashTest;
import dev.workhorse.workflow.JobNotSucceededException;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the examples and the mistakes of {@code docs/learning/keys.md}.
 */
class SharedJobExamplesIntegrationTests extends LearningExamples {

	private static final YearMonth MARCH = YearMonth.of(2030, 3);

	private static final YearMonth APRIL = YearMonth.of(2030, 4);

	@Autowired
	private MonthlyExports exports;

	@CrashTest
	void clicksShareTheExportUntilItHasEnded() {
		UUID first = this.exports.click(7, APRIL);
		assertThat(this.exports.click(7, APRIL)).isEqualTo(first);
		this.jobs.runDue();
		assertThat(this.outside.calls()).containsExactly("export 2030-04");
		assertThat(this.exports.click(7, APRIL)).isNotEqualTo(first);
	}

	@Test
	void aprilDoesNotStandInForMarchUnderAKeyWithoutTheMonth(@Autowired Workflows workflows) {
		UUID march = exportBothAndDeleteMarch((month) -> this.queue.enqueue("month.export",
				new MonthlyExports.Export(7, month), EnqueueOptions.whileUnfinished("export:7")));
		assertThat(this.outside.calls()).containsExactly("export 2030-04");
		assertThatExceptionOfType(JobNotSucceededException.class)
			.isThrownBy(() -> workflows.await(march, String.class, Duration.ofSeconds(1)));
	}

	@Test
	void keyOfTheWholeWorkKeepsTheDataOfAFailedExport() {
		exportBothAndDeleteMarch((month) -> this.exports.click(7, month));
		assertThat(this.outside.calls()).containsExactly("export 2030-04");
	}

	private UUID exportBothAndDeleteMarch(Function<YearMonth, UUID> export) {
		UUID march = export.apply(MARCH);
		this.jobs.ignoringFailures().runDue();
		assertThat(export.apply(APRIL)).isNotEqualTo(march);
		this.queue.enqueue("month.delete", MARCH, EnqueueOptions.defaults().after(march));
		this.jobs.ignoringFailures().runDue();
		return march;
	}

	@Test
	void handlerThatEnqueuesItsOwnKeyGetsItself(@Autowired FaultyHandlers handlers) {
		UUID job = handlers.enqueueOwnKey();
		assertThat(this.jobs.advance(Duration.ofDays(1))).isOne();
		assertThat(find(job).result()).contains(job.toString());
	}

	@Test
	void pollerThatSleepsKeepsItsKeyUntilItIsDone(@Autowired ParcelTracking tracking) {
		EnqueueOptions shared = EnqueueOptions.whileUnfinished("track:P-1");
		UUID job = this.queue.enqueue("parcel.track", "P-1", shared);
		assertThat(this.jobs.advance(Duration.ofHours(2))).isEqualTo(3);
		assertThat(this.queue.enqueue("parcel.track", "P-1", shared)).isEqualTo(job);
		tracking.delivered.add("P-1");
		this.jobs.advance(Duration.ofHours(1));
		assertThat(find(job).state()).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	void runOfAScheduleTakesNoKey(@Autowired RecurringJobs schedules) {
		schedules.put("nightly", new Rebuild(7), Recurrence.cron("0 0 3 * * *"));
		this.jobs.runNext("nightly");
		assertThat(schedules.find("nightly").orElseThrow().lastJob().state()).isEqualTo(JobState.WAITING);
		this.queue.enqueue(new Rebuild(7));
		assertThat(this.jobs).hasEnqueued(Rebuild.class).times(2);
	}

	@Test
	void nextJobDoesNotWaitForTheFailureHandler() {
		EnqueueOptions shared = EnqueueOptions.whileUnfinished("mail").maxAttempts(1);
		UUID failed = this.queue.enqueue("mail.send", shared);
		this.jobs.ignoringFailures().runDue();
		UUID next = this.queue.enqueue("mail.send", shared);
		this.jobs.ignoringFailures().runDue();
		assertThat(next).isNotEqualTo(failed);
		assertThat(find(next).state()).isEqualTo(JobState.FAILED);
		assertThat(find(find(failed).failureJob()).state()).isEqualTo(JobState.WAITING);
	}

	@Test
	void copyTakesNoKeyThatWasAnOption(@Autowired Workhorse workhorse) {
		UUID job = this.exports.click(7, APRIL);
		Internals.of(workhorse)
			.jobStarts()
			.start(new StartRequest("copy-1", "month.export", find(job).payload(), job, false, null, ADA));
		assertThat(this.exports.click(7, APRIL)).isEqualTo(job);
		assertThat(this.jobs).hasEnqueued("month.export").times(2);
	}

}
