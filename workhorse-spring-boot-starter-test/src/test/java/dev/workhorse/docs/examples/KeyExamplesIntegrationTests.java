package dev.workhorse.docs.examples;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueResult;
import dev.workhorse.operations.JobState;
import dev.workhorse.test.CrashTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Runs the examples of {@code latest}, debounce, throttle and delays, and their mistakes.
 */
class KeyExamplesIntegrationTests extends LearningExamples {

	@Autowired
	private ProductIndex products;

	@BeforeEach
	void createProduct() {
		this.products.searchIndex().clear();
		this.jdbc.execute("create temporary table product as select 'P-1' as id, 'Tea' as name");
	}

	@CrashTest
	void lastNameIsIndexed() {
		this.products.rename("P-1", "Black tea");
		this.products.rename("P-1", "Green tea");
		assertThat(this.jobs).hasEnqueued("product.index").once();
		this.jobs.runDue();
		assertThat(this.products.searchIndex()).containsEntry("P-1", "Green tea");
		this.products.rename("P-1", "White tea");
		this.jobs.runDue();
		assertThat(this.products.searchIndex()).containsEntry("P-1", "White tea");
	}

	@Test
	void steadyEditsAreIndexedAfterAMinute() {
		UUID job = this.products.edited("P-1").jobId();
		assertThat(this.jobs).hasEnqueued("product.index").dueIn(Duration.ofSeconds(5));
		for (int second = 4; second < 60; second += 4) {
			assertThat(this.jobs.advance(Duration.ofSeconds(4))).isZero();
			assertThat(this.products.edited("P-1")).isEqualTo(new EnqueueResult(job, EnqueueOutcome.REPLACED));
		}
		assertThat(this.jobs.advance(Duration.ofSeconds(4))).isOne();
		assertThat(this.products.searchIndex()).containsEntry("P-1", "Tea");
	}

	@ParameterizedTest
	@CsvSource({ "false, old", "true, new" })
	void pausedQueueKeepsNewerContentOnlyWithFollowUp(boolean followUp, String alerted) {
		Debounce debounce = Debounce.reset("P-1", Duration.ofSeconds(5));
		EnqueueOptions options = EnqueueOptions.debounce((followUp) ? debounce : debounce.withoutFollowUp());
		this.operations.pause("default", ADA);
		this.queue.enqueue("stock.alert", "old", options);
		this.jobs.advance(Duration.ofMinutes(1));
		this.queue.enqueue("stock.alert", "new", options);
		this.operations.resume("default");
		this.jobs.advance(Duration.ofMinutes(1));
		assertThat(this.outside.calls()).containsExactly("Please reorder " + alerted);
	}

	@CrashTest
	void oneAlertGoesOutInEachWindow(@Autowired StockAlerts alerts) {
		UUID first = alerts.stockIsLow("tea").jobId();
		this.jobs.advance(Duration.ofMinutes(50));
		assertThat(alerts.stockIsLow("tea")).isEqualTo(new EnqueueResult(first, EnqueueOutcome.COALESCED));
		this.jobs.advance(Duration.ofMinutes(15));
		assertThat(this.outside.calls()).hasSize(1);
		assertThat(alerts.stockIsLow("tea").isAccepted()).isTrue();
		this.jobs.runDue();
		assertThat(this.outside.calls()).hasSize(2);
	}

	@CrashTest
	void repeatDoesNotMoveTheReminder(@Autowired TrialReminders reminders) {
		UUID job = reminders.trialStarted(7);
		this.jobs.advance(Duration.ofDays(11));
		assertThat(reminders.trialStarted(7)).isEqualTo(job);
		assertThat(find(job).state()).isEqualTo(JobState.SCHEDULED);
		this.jobs.advance(Duration.ofDays(1));
		assertThat(this.outside.calls()).hasSize(1);
	}

	@Test
	void defaultTtlEndsWhileTheJobIsStillScheduled() {
		EnqueueOptions later = EnqueueOptions.idempotencyKey("7").delay(Duration.ofDays(12));
		UUID job = this.queue.enqueue("trial.remind", 7, later);
		this.jobs.advance(Duration.ofHours(24));
		assertThat(this.queue.enqueue("trial.remind", 7, later)).isNotEqualTo(job);
	}

	@Test
	void timeThatIsComputedFromNowMakesARepeatAConflict() {
		Runnable request = () -> this.queue.enqueue("trial.remind", 7,
				EnqueueOptions.idempotencyKey("7").runAt(this.jobs.now().plus(Duration.ofHours(1))));
		request.run();
		this.jobs.advance(Duration.ofSeconds(1));
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class).isThrownBy(request::run)
			.satisfies((ex) -> assertThat(ex.fields()).containsExactly("runAt"));
	}

}
