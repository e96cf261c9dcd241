package dev.workhorse.docs.annotations;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.Jobs;
import dev.workhorse.recurring.Occurrence;
import dev.workhorse.recurring.Recurring;
import dev.workhorse.recurring.RecurringJobs;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * What the reference says about names, the last attempt and properties in annotations.
 */
@JdbcTest
@AutoConfigureWorkhorse(strict = true)
@ContextConfiguration(classes = AnnotationAnswersIntegrationTests.Handlers.class)
@Tag(Kind.DOCS)
class AnnotationAnswersIntegrationTests {

	@Autowired
	private Queue queue;

	@Autowired
	private Jobs jobs;

	@Autowired
	private JobTester tester;

	@Test
	void scheduleHasTheDefaultsWithoutItsProperty(@Autowired RecurringJobs schedules) {
		this.tester.runNext("report.send");
		assertThat(nextRun(schedules)).endsWith("T06:00:00Z");
		assertThat(onlyJob()).extracting(JobDetails::queue, JobDetails::maxAttempts).containsExactly("default", 25);
	}

	@Test
	void handlerKnowsItsLastAttemptEvenIfTheRequestSetsIt() {
		this.queue.enqueue("last.attempt", 1, EnqueueOptions.defaults().maxAttempts(2));
		this.tester.ignoringFailures().advance(Duration.ofHours(1));
		assertThat(onlyJob().errors()).extracting(JobDetails.AttemptError::message)
			.containsExactly("last: false", "last: true");
	}

	@Test
	void namesAreAnyTextOfUpTo256BytesAndAreKeptAsGiven() {
		assertThat(List.of("Report.Send", " acme/report: 1 ", "ü".repeat(128))).allSatisfy(
				(name) -> assertThat(this.jobs.find(this.queue.enqueue(name, 1)).orElseThrow().type()).isEqualTo(name));
		assertThat(List.of("", " ", "a\0b", "ü".repeat(129)))
			.allSatisfy((name) -> assertThatExceptionOfType(InvalidRequestException.class)
				.isThrownBy(() -> this.queue.enqueue(name, 1)));
	}

	private static String nextRun(RecurringJobs schedules) {
		return schedules.find("report.send").orElseThrow().nextTimes().get(0).toString();
	}

	private JobDetails onlyJob() {
		List<JobSummary> all = this.jobs.list(JobFilter.all(), null, 10).items();
		assertThat(all).hasSize(1);
		return this.jobs.find(all.get(0).id()).orElseThrow();
	}

	@Nested
	@TestPropertySource(properties = "report.cron=0 30 7 * * *")
	class WithAnExpression {

		@Test
		void scheduleFollowsTheProperty(@Autowired RecurringJobs schedules) {
			assertThat(nextRun(schedules)).endsWith("T07:30:00Z");
		}

	}

	@Nested
	@TestPropertySource(properties = "report.cron=-")
	class WithADash {

		@Test
		void scheduleIsOff(@Autowired RecurringJobs schedules) {
			assertThat(schedules.find("report.send")).isEmpty();
		}

	}

	static class Handlers {

		// tag::cron[]
		@JobHandler("report.send")
		@Recurring(cron = "${report.cron:0 0 6 * * *}")
		// end::cron[]
		Instant send(Occurrence occurrence) {
			return occurrence.planned();
		}

		@JobHandler(value = "last.attempt", maxAttempts = 5)
		void fail(JobContext job) {
			// tag::last[]
			boolean last = job.attempt() >= job.maxAttempts();
			// end::last[]
			throw new IllegalStateException("last: " + last);
		}

	}

}
