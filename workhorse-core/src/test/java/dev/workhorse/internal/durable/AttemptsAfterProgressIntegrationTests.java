package dev.workhorse.internal.durable;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.RetryPolicy;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.JobContext;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A newly committed step gives a job its attempts back.
 */
class AttemptsAfterProgressIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Instant.parse("2026-03-01T00:00:00Z"));

	private static final Duration DAY = SteppedJob.DAY;

	@AutoClose
	private final SteppedJob job = new SteppedJob(database);

	@Test
	void thirtyStepsThatEachFailOnceSucceedWithTheFirstDelay() {
		this.job.use(database.queue().enqueue(this.job.type, "x", EnqueueOptions.defaults().maxAttempts(3)));
		this.job.define((handler) -> handler.retryPolicy(RetryPolicy.exponential(Duration.ofMinutes(1), DAY)));
		this.job.deploy((context) -> IntStream.rangeClosed(1, 30)
			.forEach((step) -> this.job.effectThatFails(context, "step " + step, 1)));
		for (int attempt = 1; attempt <= 30; attempt++) {
			assertThat(this.job.run()).hasMessage("step " + attempt + " 1");
			assertThat(Duration.between(database.clock().now(), database.runAt(this.job.id())))
				.isLessThan(Duration.ofMinutes(2));
		}
		assertThat(this.job.run()).isNull();
		assertThat(this.job.details()).returns(31, JobDetails::attempt).returns(33, JobDetails::maxAttempts);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			nothing        | 3
			stored failure | 3
			rolled back    | 3
			checkpoint     | 5
			effect         | 5
			child          | 5
			sleep          | 5
			""")
	void onlyACommittedStepInTheLastAttemptRaisesTheLimit(String step, int attempts) {
		List<Integer> lastAttempts = new ArrayList<>();
		this.job.use(database.queue().enqueue(this.job.type, "x", EnqueueOptions.defaults().maxAttempts(3)));
		this.job.deploy((context) -> {
			if (context.attempt() == 3) {
				take(step, context);
			}
			if (context.attempt() >= context.maxAttempts()) {
				lastAttempts.add(context.attempt());
			}
			throw new IllegalStateException("again");
		});
		runToTheEnd();
		assertThat(this.job.details()).returns(attempts, JobDetails::attempt)
			.returns(attempts, JobDetails::maxAttempts);
		assertThat(lastAttempts).containsExactly(attempts);
	}

	private void take(String step, JobContext context) {
		switch (step) {
			case "stored failure" -> {
				SteppedJob.tolerate(() -> this.job.effectThatFails(context, "card", 1));
				context.emit("refused", "x");
			}
			case "rolled back" -> database.transaction().executeWithoutResult((status) -> {
				context.checkpoint("step", Boolean.class, () -> true);
				status.setRollbackOnly();
			});
			case "checkpoint" -> context.checkpoint("step", Boolean.class, () -> true);
			case "effect" -> this.job.effect(context, "step");
			case "child" -> context.invokeChild("step", "nobody", "x");
			case "sleep" -> context.sleep("step", DAY);
			default -> context.log("no step");
		}
	}

	private void runToTheEnd() {
		for (int run = 0; run < 10 && !this.job.state().isFinished(); run++) {
			this.job.run();
		}
		assertThat(this.job.state()).isEqualTo(JobState.FAILED);
	}

	@Test
	void jobWithOneAttemptIsNeverTriedTwice() {
		this.job.define((handler) -> handler.maxAttempts(1));
		this.job.deploy((context) -> {
			this.job.effect(context, "reserve");
			this.job.effectThatFails(context, "card", 1);
		});
		this.job.run();
		assertThat(this.job.state()).isEqualTo(JobState.FAILED);
	}

	@Test
	void payloadThatGetsAnExtraAttemptIsNotTriedTwiceEither() {
		InvokeOptions key = InvokeOptions.dedupeKey("product");
		this.job.define((handler) -> handler.maxAttempts(1));
		this.job.use(database.conductor().invoke(this.job.type, "first", key));
		// Its node has died in the first attempt.
		database.jdbc().update("update workhorse.job_run set attempt = 1, fence = 1 where job_id = ?", this.job.id());
		database.conductor().invoke(this.job.type, "second", key);
		this.job.deploy((context) -> {
			this.job.effect(context, "reserve");
			this.job.effectThatFails(context, "card", 1);
		});
		assertThat(this.job.run()).hasMessage("card 1");
		assertThat(this.job.state()).isEqualTo(JobState.FAILED);
	}

	@Test
	void operatorsRetryCountsFromTheStart() {
		this.job.use(database.queue().enqueue(this.job.type, "x", EnqueueOptions.defaults().maxAttempts(3)));
		this.job.deploy((context) -> {
			take((context.attempt() == 3) ? "effect" : "nothing", context);
			throw new IllegalStateException("again");
		});
		runToTheEnd();
		this.job.retry();
		runToTheEnd();
		assertThat(this.job.details().attempt()).isEqualTo(3);
	}

	@Test
	void handlerWithANewStepInEachAttemptEndsAtTheBound() {
		this.job.deploy((context) -> {
			this.job.effect(context, "try " + context.attempt());
			throw new IllegalStateException("again");
		});
		this.job.run();
		database.jdbc().update("update workhorse.job_run set attempt = 9998 where job_id = ?", this.job.id());
		database.jdbc().update("update workhorse.job_event set attempt = 9997 where job_id = ?", this.job.id());
		database.jdbc().update("update workhorse.checkpoint set fence = fence + 1 where job_id = ?", this.job.id());
		runToTheEnd();
		assertThat(this.job.details().attempt()).isEqualTo(10_000);
	}

	@Test
	void failuresThatAnEarlierReleaseStoredAreForgivenOnlyBeforeTheStep() {
		this.job.use(database.queue().enqueue(this.job.type, "x", EnqueueOptions.defaults().maxAttempts(3)));
		this.job.deploy((context) -> {
			take((context.attempt() == 2) ? "effect" : "nothing", context);
			throw new IllegalStateException("again");
		});
		IntStream.range(0, 3).forEach((run) -> this.job.run());
		database.jdbc()
			.update("update workhorse.job_event set details = details - 'fence' where job_id = ?", this.job.id());
		runToTheEnd();
		assertThat(this.job.details().attempt()).isEqualTo(4);
	}

}
