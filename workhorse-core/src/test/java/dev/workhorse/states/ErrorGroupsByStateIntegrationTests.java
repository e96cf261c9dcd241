package dev.workhorse.states;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.view.DeadLetterCount;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.ErrorGroup;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The groups and counts of errors that a job is part of.
 */
@Tag(Kind.EXHAUSTIVE)
class ErrorGroupsByStateIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Scene.START);

	@AutoClose
	private final Scene scene = new Scene(database, UnaryOperator.identity());

	@ParameterizedTest
	@EnumSource
	void retrying(Situation situation) {
		List<String> expected = switch (situation) {
			case AWAITING_RETRY, POSTPONED_AFTER_A_FAILURE -> List.of(IOException.class.getName());
			case POSTPONED -> List.of(RetryLaterException.class.getName());
			case READY, PARKED, SCHEDULED, RUNNING, SLEEPING, DEPENDENT, PROBING, FAILED_PROBE, LEASE_LOST, SUCCEEDED,
					CANCELLED, CANCELLED_WITH_LOST_LEASE, DEAD_LETTER, DISMISSED, ERASED_WHILE_POSTPONED,
					ERASED_SUCCESS, ERASED_LETTER, RETRIED, REDRIVE, REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED,
					SUPERSEDED_WITH_LOST_LEASE, LETTER_WITH_FAILURE_JOB, FAILURE_JOB, FAILED_FAILURE_JOB, OCCURRENCE,
					FAILED_OCCURRENCE, HELD_OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				List.of();
		};
		situation.arrange(this.scene);
		OperatorJobs jobs = this.scene.jobs;
		assertThat(jobs.retryingByError().items()).extracting(ErrorGroup::errorType).isEqualTo(expected);
		assertThat(jobs.countRetrying(Duration.ZERO)).isEqualTo((expected.isEmpty()) ? Map.of() : Map.of("mail", 1L));
		assertThat(jobs.countAwaitingRetry()).isEqualTo((expected.isEmpty()) ? Map.of() : Map.of("default", 1L));
	}

	@ParameterizedTest
	@EnumSource
	void openDeadLetters(Situation situation) {
		boolean expected = switch (situation) {
			case DEAD_LETTER, LETTER_WITH_FAILURE_JOB, FAILED_FAILURE_JOB, FAILED_OCCURRENCE -> true;
			case READY, PARKED, SCHEDULED, RUNNING, SLEEPING, DEPENDENT, AWAITING_RETRY, POSTPONED,
					POSTPONED_AFTER_A_FAILURE, PROBING, FAILED_PROBE, LEASE_LOST, SUCCEEDED, CANCELLED,
					CANCELLED_WITH_LOST_LEASE, DISMISSED, ERASED_WHILE_POSTPONED, ERASED_SUCCESS, ERASED_LETTER,
					RETRIED, REDRIVE, REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED, SUPERSEDED_WITH_LOST_LEASE,
					FAILURE_JOB, OCCURRENCE, HELD_OCCURRENCE, SUPERSEDED_OCCURRENCE ->
				false;
		};
		JobDetails job = this.scene.job(situation.arrange(this.scene));
		assertCounted(job, expected);
		// Maintenance marks the closed ones.
		this.scene.loops.maintain();
		this.scene.pass(Duration.ofSeconds(1));
		assertCounted(job, expected);
	}

	private void assertCounted(JobDetails job, boolean expected) {
		DeadLetterFilter ofType = DeadLetterFilter.all().ofType(job.type());
		OperatorJobs jobs = this.scene.jobs;
		assertThat(jobs.deadLettersByError(ofType).items()).extracting(ErrorGroup::latestJob)
			.isEqualTo((expected) ? List.of(job.id()) : List.of());
		assertThat(jobs.deadLetterGroups(ofType)).hasSize((expected) ? 1 : 0);
		assertThat(jobs.statistics(Duration.ZERO).deadLetters().contains(new DeadLetterCount("default", job.type(), 1)))
			.isEqualTo(expected);
	}

}
