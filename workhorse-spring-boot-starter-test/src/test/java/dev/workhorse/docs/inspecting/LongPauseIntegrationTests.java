package dev.workhorse.docs.inspecting;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Time keeps running during a pause, as {@code docs/learning/limits.md} warns.
 */
@JdbcTest
@AutoConfigureWorkhorse
@ContextConfiguration(classes = LongPauseIntegrationTests.Handlers.class)
@Tag(Kind.DOCS)
class LongPauseIntegrationTests {

	private static final Audit AUDIT = new Audit("ada", "Ticket 17");

	@Autowired
	private Queue queue;

	@Autowired
	private Jobs jobs;

	@Autowired
	private JobTester tester;

	@ParameterizedTest
	@CsvSource({ "false, 2", "true, 1" })
	void startingOverDoublesAPausedChildUnlessItIsCancelled(boolean cancel, int parcels) {
		UUID parent = this.queue.enqueue("order.fulfil", 7);
		pauseFor("parcel.send", Duration.ofHours(2));
		assertThat(this.jobs.find(parent).orElseThrow().state()).isEqualTo(JobState.FAILED);
		if (cancel) {
			this.jobs.cancel(parcels(JobState.READY).get(0).id(), AUDIT);
		}
		this.jobs.redrive(parent, "ticket-17", AUDIT);
		resume("parcel.send");
		assertThat(parcels(JobState.SUCCEEDED)).hasSize(parcels);
	}

	@Test
	void deadlineFailsItsJobOnlyAtTheResume() {
		this.queue.enqueue("parcel.send", 7, EnqueueOptions.defaults().deadline(this.tester.now().plusSeconds(60)));
		pauseFor("parcel.send", Duration.ofHours(2));
		assertThat(parcels(JobState.READY)).hasSize(1);
		resume("parcel.send");
		assertThat(parcels(JobState.FAILED)).hasSize(1);
	}

	@ParameterizedTest
	@CsvSource({ "6, SCHEDULED", "8, FAILED" })
	void pausedTimeCountsTowardsTheLimitOfPostponements(int days, JobState state) {
		UUID id = this.queue.enqueue("carrier.call", 7);
		this.tester.ignoringFailures().runDue();
		pauseFor("carrier.call", Duration.ofDays(days));
		resume("carrier.call");
		assertThat(this.jobs.find(id).orElseThrow().state()).isEqualTo(state);
	}

	private void pauseFor(String type, Duration time) {
		this.jobs.partPauses().pause(QueuePart.ofType("default", type), AUDIT);
		this.tester.ignoringFailures().advance(time);
	}

	private void resume(String type) {
		this.jobs.partPauses().resume(QueuePart.ofType("default", type), AUDIT);
		this.tester.ignoringFailures().runDue();
	}

	private List<JobSummary> parcels(JobState state) {
		return this.jobs.list(JobFilter.all().ofType("parcel.send").in(state), null, 10).items();
	}

	static class Handlers {

		@JobHandler(value = "order.fulfil", maxAttempts = 1)
		String fulfil(long order, JobContext job) {
			job.invokeChild("parcel", "parcel.send", order);
			return job.awaitChild("parcel", String.class, Duration.ofHours(1));
		}

		@JobHandler("parcel.send")
		String send(long order) {
			return "parcel-" + order;
		}

		@JobHandler(value = "carrier.call", maxAttempts = 1)
		void call(long order) {
			throw RetryLaterException.withoutAttempt("Too many requests", Duration.ofMinutes(5));
		}

	}

}
