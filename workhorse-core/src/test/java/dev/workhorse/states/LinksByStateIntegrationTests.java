package dev.workhorse.states;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the fate of a dependent that is added after a job in each state.
 */
@Tag(Kind.EXHAUSTIVE)
class LinksByStateIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Scene.START);

	@AutoClose
	private final Scene scene = new Scene(database, UnaryOperator.identity());

	private static Dependent expected(Situation situation) {
		return switch (situation) {
			case SUCCEEDED, ERASED_SUCCESS -> Dependent.STARTS;
			case AWAITING_RETRY, POSTPONED_AFTER_A_FAILURE, FAILED_PROBE -> Dependent.IS_STUCK;
			case CANCELLED, CANCELLED_WITH_LOST_LEASE, ERASED_WHILE_POSTPONED -> Dependent.IS_CANCELLED;
			case DEAD_LETTER, DISMISSED, ERASED_LETTER, LETTER_WITH_FAILURE_JOB, FAILED_FAILURE_JOB,
					FAILED_OCCURRENCE ->
				Dependent.FAILS;
			case READY, PARKED, SCHEDULED, POSTPONED, RUNNING, SLEEPING, DEPENDENT, PROBING, LEASE_LOST, RETRIED,
					REDRIVE, REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED, SUPERSEDED_WITH_LOST_LEASE, FAILURE_JOB,
					OCCURRENCE, HELD_OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				Dependent.WAITS;
		};
	}

	@ParameterizedTest
	@EnumSource
	void dependent(Situation situation) {
		Dependent expected = expected(situation);
		UUID dependent = this.scene.enqueue(EnqueueOptions.defaults().after(situation.arrange(this.scene)));
		this.scene.loops.poll();
		assertThat(this.scene.job(dependent).state()).isEqualTo(expected.first);
		if (expected.first == JobState.WAITING) {
			assertThat(this.scene.jobs.issues()
				.items()
				.stream()
				.anyMatch((issue) -> issue.kind().equals("stuck-workflows"))).as("stuck")
				.isEqualTo(expected == Dependent.IS_STUCK);
		}
		this.scene.finish();
		assertThat(this.scene.job(dependent).state()).isEqualTo(expected.last);
	}

	@ParameterizedTest
	@EnumSource
	void dependentThatCommitsAfterAllOtherJobsHaveEndedAndExpired(Situation situation) {
		UUID job = situation.arrange(this.scene);
		UUID dependent = database.transaction().execute((status) -> {
			UUID added = this.scene.enqueue(EnqueueOptions.defaults().after(job));
			CompletableFuture.runAsync(() -> {
				this.scene.finish();
				this.scene.pass(Duration.ofDays(15));
				this.scene.loops.maintain();
			}).join();
			return added;
		});
		this.scene.finish();
		assertThat(this.scene.job(dependent).state()).isEqualTo(expected(situation).last);
	}

	private enum Dependent {

		STARTS(JobState.READY, JobState.SUCCEEDED), WAITS(JobState.WAITING, JobState.SUCCEEDED),
		IS_STUCK(JobState.WAITING, JobState.SUCCEEDED), FAILS(JobState.FAILED, JobState.FAILED),
		IS_CANCELLED(JobState.CANCELLED, JobState.CANCELLED);

		private final JobState first;

		private final JobState last;

		Dependent(JobState first, JobState last) {
			this.first = first;
			this.last = last;
		}

	}

}
