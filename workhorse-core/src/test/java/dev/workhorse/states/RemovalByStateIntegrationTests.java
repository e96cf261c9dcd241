package dev.workhorse.states;

import java.util.UUID;
import java.util.function.UnaryOperator;

import dev.workhorse.CoreDatabase;
import dev.workhorse.operations.BulkAction;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The jobs that a bulk action cancels, purges or erases.
 */
@Tag(Kind.EXHAUSTIVE)
class RemovalByStateIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Scene.START);

	@AutoClose
	private final Scene scene = new Scene(database, UnaryOperator.identity());

	@ParameterizedTest
	@EnumSource
	void cancel(Situation situation) {
		boolean applies = switch (situation) {
			case READY, PARKED, SCHEDULED, RUNNING, SLEEPING, DEPENDENT, AWAITING_RETRY, POSTPONED,
					POSTPONED_AFTER_A_FAILURE, PROBING, FAILED_PROBE, LEASE_LOST, RETRIED, REDRIVE, FAILURE_JOB,
					OCCURRENCE, HELD_OCCURRENCE ->
				true;
			case SUCCEEDED, CANCELLED, CANCELLED_WITH_LOST_LEASE, DEAD_LETTER, DISMISSED, ERASED_WHILE_POSTPONED,
					ERASED_SUCCESS, ERASED_LETTER, REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED,
					SUPERSEDED_WITH_LOST_LEASE, LETTER_WITH_FAILURE_JOB, FAILED_FAILURE_JOB, FAILED_OCCURRENCE,
					SUPERSEDED_OCCURRENCE ->
				false;
		};
		UUID job = situation.arrange(this.scene);
		if (this.scene.expect(applies, BulkAction.cancel(), job)) {
			// A running job ends with its attempt.
			assertThat(this.scene.job(this.scene.loseLease(job)).state()).isEqualTo(JobState.CANCELLED);
		}
	}

	@ParameterizedTest
	@EnumSource
	void purge(Situation situation) {
		boolean applies = switch (situation) {
			case READY, PARKED, SCHEDULED, SLEEPING, DEPENDENT, AWAITING_RETRY, POSTPONED, POSTPONED_AFTER_A_FAILURE,
					FAILED_PROBE, LEASE_LOST, RETRIED, REDRIVE, FAILURE_JOB, OCCURRENCE, HELD_OCCURRENCE ->
				true;
			case RUNNING, PROBING, SUCCEEDED, CANCELLED, CANCELLED_WITH_LOST_LEASE, DEAD_LETTER, DISMISSED,
					ERASED_WHILE_POSTPONED, ERASED_SUCCESS, ERASED_LETTER, REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED,
					SUPERSEDED_WITH_LOST_LEASE, LETTER_WITH_FAILURE_JOB, FAILED_FAILURE_JOB, FAILED_OCCURRENCE,
					SUPERSEDED_OCCURRENCE ->
				false;
		};
		UUID job = situation.arrange(this.scene);
		if (this.scene.expect(applies, BulkAction.purge(), job)) {
			assertThat(this.scene.jobs.find(job)).isEmpty();
		}
	}

	@ParameterizedTest
	@EnumSource
	void erase(Situation situation) {
		boolean applies = switch (situation) {
			case READY, PARKED, SCHEDULED, RUNNING, SLEEPING, DEPENDENT, AWAITING_RETRY, POSTPONED,
					POSTPONED_AFTER_A_FAILURE, PROBING, FAILED_PROBE, LEASE_LOST, SUCCEEDED, CANCELLED,
					CANCELLED_WITH_LOST_LEASE, DEAD_LETTER, DISMISSED, RETRIED, REDRIVE, REDRIVEN_LETTER,
					REPLACED_LETTER, SUPERSEDED, SUPERSEDED_WITH_LOST_LEASE, LETTER_WITH_FAILURE_JOB, FAILURE_JOB,
					FAILED_FAILURE_JOB, OCCURRENCE, FAILED_OCCURRENCE, HELD_OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				true;
			case ERASED_WHILE_POSTPONED, ERASED_SUCCESS, ERASED_LETTER -> false;
		};
		UUID job = situation.arrange(this.scene);
		if (this.scene.expect(applies, BulkAction.erase(), job)) {
			assertThat(this.scene.job(job).erasure()).isNotNull();
			assertThat(this.scene.job(job).finishedAt()).isNotNull();
			assertThat(this.scene.job(job).payload()).doesNotContain("job");
		}
	}

}
