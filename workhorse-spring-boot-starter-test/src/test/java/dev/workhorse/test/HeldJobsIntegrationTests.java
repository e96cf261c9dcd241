package dev.workhorse.test;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.StepMismatchException;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A held job fails a test, unlike one that is merely postponed.
 */
@SpringBootTest(classes = { Shop.class, HeldJobsIntegrationTests.Orders.class })
class HeldJobsIntegrationTests {

	@Autowired
	private JobTester jobs;

	@Autowired
	private Queue queue;

	@Autowired
	private Jobs operations;

	@Autowired
	private Orders orders;

	private UUID job;

	@BeforeEach
	void deployANewStepWhileAJobSleeps() {
		this.orders.checksFraud = false;
		this.job = this.queue.enqueue("order.ship", "4711", EnqueueOptions.withoutKey());
		this.jobs.runDue();
		this.orders.checksFraud = true;
	}

	@Test
	void heldJobFailsTheTestWithItsMessage() {
		assertThatExceptionOfType(JobFailedException.class).isThrownBy(() -> this.jobs.advance(Duration.ofHours(1)))
			.withMessageContainingAll("'order.ship'", "is held", "'check-fraud'")
			.withRootCauseInstanceOf(StepMismatchException.class);
	}

	@Test
	void heldJobRunsOnceInALongAdvanceAndGoesOnAfterTheCure() {
		assertThat(this.jobs.ignoringFailures().advance(Duration.ofDays(30))).isOne();
		this.orders.checksFraud = false;
		assertThat(this.jobs.advance(Duration.ofMinutes(1))).isOne();
		assertThat(this.operations.find(this.job).orElseThrow().state()).isEqualTo(JobState.SUCCEEDED);
	}

	@Test
	@Transactional
	void soItDoesInATestThatIsRolledBack() {
		heldJobRunsOnceInALongAdvanceAndGoesOnAfterTheCure();
	}

	static class Orders {

		private volatile boolean checksFraud;

		@JobHandler("order.ship")
		void ship(JobContext job) {
			if (this.checksFraud) {
				job.checkpoint("check-fraud", String.class, () -> "fine");
			}
			job.sleep("cool-off", Duration.ofMinutes(10));
		}

	}

}
