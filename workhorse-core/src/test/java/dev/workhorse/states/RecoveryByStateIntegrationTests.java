package dev.workhorse.states;

import java.util.UUID;
import java.util.function.UnaryOperator;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.view.DeadLetterFilter;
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
 * The jobs that a bulk action retries, redrives or dismisses.
 */
@Tag(Kind.EXHAUSTIVE)
class RecoveryByStateIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Scene.START);

	@AutoClose
	private final Scene scene = new Scene(database, UnaryOperator.identity());

	@ParameterizedTest
	@EnumSource
	void retry(Situation situation) {
		boolean applies = switch (situation) {
			case DEAD_LETTER, FAILED_FAILURE_JOB, FAILED_OCCURRENCE -> true;
			case READY, PARKED, SCHEDULED, RUNNING, SLEEPING, DEPENDENT, AWAITING_RETRY, POSTPONED,
					POSTPONED_AFTER_A_FAILURE, PROBING, FAILED_PROBE, LEASE_LOST, SUCCEEDED, CANCELLED,
					CANCELLED_WITH_LOST_LEASE, DISMISSED, ERASED_WHILE_POSTPONED, ERASED_SUCCESS, ERASED_LETTER,
					RETRIED, REDRIVE, REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED, SUPERSEDED_WITH_LOST_LEASE,
					LETTER_WITH_FAILURE_JOB, FAILURE_JOB, OCCURRENCE, HELD_OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				false;
		};
		UUID job = situation.arrange(this.scene);
		if (expect(applies, BulkAction.retry(), job)) {
			assertSucceeds(job);
		}
	}

	@ParameterizedTest
	@EnumSource
	void redrive(Situation situation) {
		boolean applies = switch (situation) {
			case DEAD_LETTER, FAILED_FAILURE_JOB, FAILED_OCCURRENCE -> true;
			case READY, PARKED, SCHEDULED, RUNNING, SLEEPING, DEPENDENT, AWAITING_RETRY, POSTPONED,
					POSTPONED_AFTER_A_FAILURE, PROBING, FAILED_PROBE, LEASE_LOST, SUCCEEDED, CANCELLED,
					CANCELLED_WITH_LOST_LEASE, DISMISSED, ERASED_WHILE_POSTPONED, ERASED_SUCCESS, ERASED_LETTER,
					RETRIED, REDRIVE, REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED, SUPERSEDED_WITH_LOST_LEASE,
					LETTER_WITH_FAILURE_JOB, FAILURE_JOB, OCCURRENCE, HELD_OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				false;
		};
		UUID job = situation.arrange(this.scene);
		if (expect(applies, BulkAction.redrive(), job)) {
			assertThat(this.scene.job(job).redrivenAs()).singleElement().satisfies(this::assertSucceeds);
		}
	}

	@ParameterizedTest
	@EnumSource
	void dismiss(Situation situation) {
		boolean applies = switch (situation) {
			case DEAD_LETTER, LETTER_WITH_FAILURE_JOB, FAILED_FAILURE_JOB, FAILED_OCCURRENCE -> true;
			case READY, PARKED, SCHEDULED, RUNNING, SLEEPING, DEPENDENT, AWAITING_RETRY, POSTPONED,
					POSTPONED_AFTER_A_FAILURE, PROBING, FAILED_PROBE, LEASE_LOST, SUCCEEDED, CANCELLED,
					CANCELLED_WITH_LOST_LEASE, DISMISSED, ERASED_WHILE_POSTPONED, ERASED_SUCCESS, ERASED_LETTER,
					RETRIED, REDRIVE, REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED, SUPERSEDED_WITH_LOST_LEASE,
					FAILURE_JOB, OCCURRENCE, HELD_OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				false;
		};
		UUID job = situation.arrange(this.scene);
		if (expect(applies, BulkAction.dismiss(), job)) {
			assertThat(this.scene.job(job).isDismissed()).isTrue();
		}
	}

	private boolean expect(boolean applies, BulkAction action, UUID job) {
		DeadLetterFilter ofType = DeadLetterFilter.all().ofType(this.scene.job(job).type());
		assertThat(this.scene.jobs.prepareRecovery(action, ofType).total()).as("by a filter")
			.isEqualTo((applies) ? 1 : 0);
		return this.scene.expect(applies, action, job);
	}

	private void assertSucceeds(UUID job) {
		this.scene.finish();
		assertThat(this.scene.job(job).state()).isEqualTo(JobState.SUCCEEDED);
	}

}
