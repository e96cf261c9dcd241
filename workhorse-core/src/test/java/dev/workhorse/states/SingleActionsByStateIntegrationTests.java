package dev.workhorse.states;

import java.util.UUID;
import java.util.function.UnaryOperator;

import dev.workhorse.CoreDatabase;
import dev.workhorse.operations.CancelOutcome;
import dev.workhorse.operations.NotADeadLetterException;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The answers to actions that name one job.
 */
@Tag(Kind.EXHAUSTIVE)
class SingleActionsByStateIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Scene.START);

	@AutoClose
	private final Scene scene = new Scene(database, UnaryOperator.identity());

	@ParameterizedTest
	@EnumSource
	void cancel(Situation situation) {
		CancelOutcome expected = switch (situation) {
			case READY, PARKED, SCHEDULED, SLEEPING, DEPENDENT, AWAITING_RETRY, POSTPONED, POSTPONED_AFTER_A_FAILURE,
					FAILED_PROBE, LEASE_LOST, RETRIED, REDRIVE, FAILURE_JOB, OCCURRENCE, HELD_OCCURRENCE ->
				CancelOutcome.CANCELLED;
			case RUNNING, PROBING -> CancelOutcome.REQUESTED;
			case SUCCEEDED, CANCELLED, CANCELLED_WITH_LOST_LEASE, DEAD_LETTER, DISMISSED, ERASED_WHILE_POSTPONED,
					ERASED_SUCCESS, ERASED_LETTER, REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED,
					SUPERSEDED_WITH_LOST_LEASE, LETTER_WITH_FAILURE_JOB, FAILED_FAILURE_JOB, FAILED_OCCURRENCE,
					SUPERSEDED_OCCURRENCE ->
				CancelOutcome.ALREADY_FINISHED;
		};
		assertThat(this.scene.jobs.cancel(situation.arrange(this.scene), Scene.ADA)).isEqualTo(expected);
	}

	@ParameterizedTest
	@EnumSource
	void runNow(Situation situation) {
		String expected = switch (situation) {
			case SCHEDULED, SLEEPING, AWAITING_RETRY, POSTPONED, POSTPONED_AFTER_A_FAILURE -> "ready";
			case DEPENDENT, HELD_OCCURRENCE -> "waiting";
			case READY, PARKED, RUNNING, PROBING, FAILED_PROBE, LEASE_LOST, SUCCEEDED, CANCELLED,
					CANCELLED_WITH_LOST_LEASE, DEAD_LETTER, DISMISSED, ERASED_WHILE_POSTPONED, ERASED_SUCCESS,
					ERASED_LETTER, RETRIED, REDRIVE, REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED,
					SUPERSEDED_WITH_LOST_LEASE, LETTER_WITH_FAILURE_JOB, FAILURE_JOB, FAILED_FAILURE_JOB, OCCURRENCE,
					FAILED_OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				"refused";
		};
		UUID job = situation.arrange(this.scene);
		assertThat((this.scene.jobs.runNow(job, Scene.ADA)) ? this.scene.job(job).state().label() : "refused")
			.isEqualTo(expected);
	}

	@ParameterizedTest
	@EnumSource
	void retry(Situation situation) {
		String expected = switch (situation) {
			case DEAD_LETTER, DISMISSED, FAILED_FAILURE_JOB, FAILED_OCCURRENCE -> "done";
			case REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED, SUPERSEDED_WITH_LOST_LEASE, SUPERSEDED_OCCURRENCE ->
				"newer job";
			case ERASED_LETTER -> "erased";
			case LETTER_WITH_FAILURE_JOB -> "failure-job-open";
			case READY, PARKED, SCHEDULED, RUNNING, SLEEPING, DEPENDENT, AWAITING_RETRY, POSTPONED,
					POSTPONED_AFTER_A_FAILURE, PROBING, FAILED_PROBE, LEASE_LOST, SUCCEEDED, CANCELLED,
					CANCELLED_WITH_LOST_LEASE, ERASED_WHILE_POSTPONED, ERASED_SUCCESS, RETRIED, REDRIVE, FAILURE_JOB,
					OCCURRENCE, HELD_OCCURRENCE ->
				"not a dead letter";
		};
		UUID job = situation.arrange(this.scene);
		assertThat(outcomeOf(() -> this.scene.jobs.retry(job, "again", Scene.ADA))).isEqualTo(expected);
	}

	@ParameterizedTest
	@EnumSource
	void redrive(Situation situation) {
		String expected = switch (situation) {
			case DEAD_LETTER, DISMISSED, REDRIVEN_LETTER, FAILED_FAILURE_JOB, FAILED_OCCURRENCE -> "done";
			case REPLACED_LETTER, SUPERSEDED, SUPERSEDED_WITH_LOST_LEASE, SUPERSEDED_OCCURRENCE -> "newer job";
			case ERASED_LETTER -> "erased";
			case LETTER_WITH_FAILURE_JOB -> "failure-job-open";
			case READY, PARKED, SCHEDULED, RUNNING, SLEEPING, DEPENDENT, AWAITING_RETRY, POSTPONED,
					POSTPONED_AFTER_A_FAILURE, PROBING, FAILED_PROBE, LEASE_LOST, SUCCEEDED, CANCELLED,
					CANCELLED_WITH_LOST_LEASE, ERASED_WHILE_POSTPONED, ERASED_SUCCESS, RETRIED, REDRIVE, FAILURE_JOB,
					OCCURRENCE, HELD_OCCURRENCE ->
				"not a dead letter";
		};
		UUID job = situation.arrange(this.scene);
		assertThat(outcomeOf(() -> this.scene.jobs.redrive(job, "again", Scene.ADA))).isEqualTo(expected);
	}

	private static String outcomeOf(Runnable recovery) {
		try {
			recovery.run();
			return "done";
		}
		catch (NotADeadLetterException ex) {
			if (ex.obstacle() != null) {
				return ex.obstacle().label();
			}
			return (ex.newerJob() != null) ? "newer job" : "not a dead letter";
		}
	}

}
