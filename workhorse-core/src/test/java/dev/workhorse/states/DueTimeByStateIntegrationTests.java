package dev.workhorse.states;

import java.time.Duration;
import java.time.Instant;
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
 * The jobs that a bulk action runs now or reschedules.
 */
@Tag(Kind.EXHAUSTIVE)
class DueTimeByStateIntegrationTests {

	private static final Instant NEXT_WEEK = Scene.START.plus(Duration.ofDays(7));

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Scene.START);

	@AutoClose
	private final Scene scene = new Scene(database, UnaryOperator.identity());

	@ParameterizedTest
	@EnumSource
	void runNow(Situation situation) {
		boolean applies = switch (situation) {
			case SCHEDULED, AWAITING_RETRY, POSTPONED, POSTPONED_AFTER_A_FAILURE -> true;
			case READY, PARKED, RUNNING, SLEEPING, DEPENDENT, PROBING, FAILED_PROBE, LEASE_LOST, SUCCEEDED, CANCELLED,
					CANCELLED_WITH_LOST_LEASE, DEAD_LETTER, DISMISSED, ERASED_WHILE_POSTPONED, ERASED_SUCCESS,
					ERASED_LETTER, RETRIED, REDRIVE, REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED,
					SUPERSEDED_WITH_LOST_LEASE, LETTER_WITH_FAILURE_JOB, FAILURE_JOB, FAILED_FAILURE_JOB, OCCURRENCE,
					FAILED_OCCURRENCE, HELD_OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				false;
		};
		UUID job = situation.arrange(this.scene);
		if (this.scene.expect(applies, BulkAction.runNow(), job)) {
			assertThat(this.scene.job(job).state()).isEqualTo(JobState.READY);
		}
	}

	@ParameterizedTest
	@EnumSource
	void reschedule(Situation situation) {
		boolean applies = switch (situation) {
			case READY, PARKED, SCHEDULED, AWAITING_RETRY, POSTPONED, POSTPONED_AFTER_A_FAILURE, FAILED_PROBE,
					LEASE_LOST, RETRIED, REDRIVE, FAILURE_JOB, OCCURRENCE ->
				true;
			case RUNNING, SLEEPING, DEPENDENT, PROBING, SUCCEEDED, CANCELLED, CANCELLED_WITH_LOST_LEASE, DEAD_LETTER,
					DISMISSED, ERASED_WHILE_POSTPONED, ERASED_SUCCESS, ERASED_LETTER, REDRIVEN_LETTER, REPLACED_LETTER,
					SUPERSEDED, SUPERSEDED_WITH_LOST_LEASE, LETTER_WITH_FAILURE_JOB, FAILED_FAILURE_JOB,
					FAILED_OCCURRENCE, HELD_OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				false;
		};
		UUID job = situation.arrange(this.scene);
		if (this.scene.expect(applies, BulkAction.rescheduleTo(NEXT_WEEK), job)) {
			assertThat(this.scene.job(job).state()).isEqualTo(JobState.SCHEDULED);
			assertThat(this.scene.job(job).runAt()).isBetween(NEXT_WEEK, NEXT_WEEK.plusMillis(1));
		}
	}

}
