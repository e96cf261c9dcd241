package dev.workhorse.docs.inspecting;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.BulkProgress;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Changes and removes schedules, as {@code docs/learning/schedules.md} describes.
 */
@JdbcTest
@AutoConfigureWorkhorse
@ContextConfiguration(classes = ScheduleChangesIntegrationTests.Handlers.class)
@Tag(Kind.DOCS)
class ScheduleChangesIntegrationTests {

	@Autowired
	private RecurringJobs recurringJobs;

	@Autowired
	private Jobs jobs;

	@Autowired
	private JobTester tester;

	@Test
	void lastRunOfARemovedScheduleIsRetried() {
		UUID run = failOnce();
		this.recurringJobs.remove("report-7");
		this.tester.ignoringFailures().advance(Duration.ofMinutes(90));
		assertThat(this.jobs.find(run).orElseThrow().attempt()).isEqualTo(2);
	}

	@Test
	void cancellingItsOccurrencesStopsTheRetries() {
		UUID run = failOnce();
		Audit audit = new Audit("ada", "The customer has left");
		// tag::remove[]
		this.recurringJobs.remove("report-7", audit);
		BulkProgress runs = this.jobs.prepareBulk(BulkAction.cancel(), JobSearch.all().occurrencesOf("report-7"));
		this.jobs.completeBulk(runs.id(), audit);
		// end::remove[]
		assertThat(this.jobs.find(run).orElseThrow().state()).isEqualTo(JobState.CANCELLED);
	}

	@Test
	void putOverwritesAnEditUnlessFindGuardsIt() {
		put("0 0 9 1 * *");
		if (this.recurringJobs.find("report-7").isEmpty()) {
			put("0 0 7 1 * *");
		}
		assertThat(this.recurringJobs.find("report-7").orElseThrow().recurrence().cron()).isEqualTo("0 0 9 1 * *");
		put("0 0 7 1 * *");
		assertThat(this.recurringJobs.find("report-7").orElseThrow().recurrence().cron()).isEqualTo("0 0 7 1 * *");
	}

	private UUID failOnce() {
		put("0 0 7 1 * *");
		this.tester.ignoringFailures().runNext("report-7");
		return this.recurringJobs.find("report-7").orElseThrow().lastJob().id();
	}

	private void put(String cron) {
		this.recurringJobs.put("report-7", "report.send", 7, Recurrence.cron(cron));
	}

	static class Handlers {

		@JobHandler(value = "report.send", retryPolicy = "fixed:1h")
		void send(long customer) {
			throw new IllegalStateException("The mail server is down");
		}

	}

}
