package dev.workhorse.internal.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.operations.JobHistory.Figures;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.withinPercentage;

/**
 * How the history counts each way in which a request or an attempt ends.
 */
@Tag(Kind.EXHAUSTIVE)
class CountedFiguresIntegrationTests extends AbstractStoreTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	CountedFiguresIntegrationTests() {
		super(database);
	}

	@AfterEach
	void emptyTheHistory() {
		database.jdbc().update("delete from workhorse.type_history");
	}

	@Test
	void requestIsAcceptedOrRepeatedUnlessItIsRefusedOrRolledBack() {
		EnqueueOptions keyed = EnqueueOptions.idempotencyKey("order-1");
		enqueue("work", keyed);
		enqueue("work", keyed);
		assertThatExceptionOfType(EnqueueIdempotencyConflictException.class)
			.isThrownBy(() -> this.node.queue().enqueue("work", "another payload", keyed));
		invoke("work", InvokeOptions.defaults());
		database.transaction().executeWithoutResult((status) -> {
			enqueue("work", NOW);
			status.setRollbackOnly();
		});
		assertThat(figures("work")).returns(2L, Figures::accepted).returns(1L, Figures::repeated);
	}

	@Test
	void failedAttemptCountsWhetherOrNotItsJobFails() {
		run("call", TWICE);
		assertThat(figures("call")).returns(1L, Figures::failedAttempts).returns(0L, Figures::failed);
		advanceAndRun(HOUR);
		assertThat(figures("call")).returns(2L, Figures::failedAttempts).returns(1L, Figures::failed);
	}

	@Test
	void postponementAndSleepAreNoFailures() {
		run("busy", NOW);
		run("nap", NOW);
		advanceAndRun(HOUR);
		assertThat(figures("busy")).returns(2L, Figures::postponements).returns(0L, Figures::failedAttempts);
		assertThat(figures("nap")).returns(1L, Figures::succeeded).returns(0L, Figures::failedAttempts);
	}

	@Test
	void jobThatFailsWithoutRunningHasNoFailedAttemptAndNoDuration() {
		UUID prerequisite = enqueue("call", NOW);
		enqueue("work", NOW.after(prerequisite));
		enqueue("work", LATER.deadline(database.clock().now().plus(HOUR).plusSeconds(1)));
		advanceAndRun(HOUR.multipliedBy(2));
		assertThat(figures("work")).returns(2L, Figures::failed).returns(0L, Figures::failedAttempts);
		assertThat(figures("work").ran(1)).isNull();
	}

	@Test
	void errorsAreCountedByClassAndCause() {
		handle("upload", (payload, job) -> {
			throw new UncheckedIOException("secret", new IOException("secret"));
		});
		run("upload", TWICE);
		run("busy", NOW);
		enqueue("work", LATER.deadline(database.clock().now().plus(HOUR).plusSeconds(1)));
		advanceAndRun(HOUR.multipliedBy(2));
		assertThat(figures("upload").errors())
			.isEqualTo(Map.of("java.io.UncheckedIOException caused by IOException", 2L));
		assertThat(figures("busy").errors()).isEqualTo(Map.of(RetryLaterException.class.getName(), 2L));
		assertThat(figures("work").errors()).isEqualTo(Map.of("deadline-passed", 1L));
	}

	@Test
	void errorOfACancelledJobIsNotCounted() {
		handle("stop", (payload, job) -> {
			this.jobs.cancel(job.jobId(), ADA);
			throw new IllegalStateException("Stopped");
		});
		assertThat(state(run("stop", TWICE))).isEqualTo(JobState.CANCELLED);
		assertThat(figures("stop").errors()).isEmpty();
	}

	@Test
	void waitBeginsWhenAJobIsDue() {
		enqueue("work", LATER);
		advanceAndRun(HOUR.plusMinutes(10));
		assertThat(figures("work").waited(0.5).toSeconds()).isCloseTo(600, withinPercentage(10));
		assertThat(figures("work").ran(0.5)).isPositive().isLessThan(Duration.ofMinutes(5));
	}

	@Test
	void backoffIsNoWait() {
		run("call", TWICE);
		advanceAndRun(HOUR.plusMinutes(10));
		assertThat(figures("call").waited(1).toSeconds()).isCloseTo(600, withinPercentage(10));
	}

	private Figures figures(String type) {
		return this.jobs.history().last(DAY).byType().get(type);
	}

}
