package dev.workhorse.states;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.api.SearchCriteria;
import dev.workhorse.internal.view.DeadLetter;
import dev.workhorse.internal.view.DeadLetterFilter;
import dev.workhorse.internal.view.JobCatalog;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The lists and searches that find a job.
 */
@Tag(Kind.EXHAUSTIVE)
class SearchByStateIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(Scene.START);

	@AutoClose
	private final Scene scene = new Scene(database, UnaryOperator.identity());

	@ParameterizedTest
	@EnumSource
	void byState(Situation situation) {
		JobState expected = switch (situation) {
			case READY, PARKED, FAILED_PROBE, LEASE_LOST, RETRIED, REDRIVE, FAILURE_JOB, OCCURRENCE -> JobState.READY;
			case SCHEDULED, AWAITING_RETRY, POSTPONED, POSTPONED_AFTER_A_FAILURE -> JobState.SCHEDULED;
			case RUNNING, PROBING -> JobState.RUNNING;
			case SLEEPING, DEPENDENT, HELD_OCCURRENCE -> JobState.WAITING;
			case SUCCEEDED, ERASED_SUCCESS -> JobState.SUCCEEDED;
			case DEAD_LETTER, DISMISSED, ERASED_LETTER, REDRIVEN_LETTER, REPLACED_LETTER, SUPERSEDED,
					SUPERSEDED_WITH_LOST_LEASE, LETTER_WITH_FAILURE_JOB, FAILED_FAILURE_JOB, FAILED_OCCURRENCE,
					SUPERSEDED_OCCURRENCE ->
				JobState.FAILED;
			case CANCELLED, CANCELLED_WITH_LOST_LEASE, ERASED_WHILE_POSTPONED -> JobState.CANCELLED;
		};
		UUID job = situation.arrange(this.scene);
		assertThat(this.scene.job(job).state()).isEqualTo(expected);
		for (JobState state : JobState.values()) {
			JobFilter filter = JobFilter.all().in(state);
			assertThat(
					this.scene.jobs.list(filter, null, 10).items().stream().anyMatch((found) -> found.id().equals(job)))
				.as("listed as %s", state)
				.isEqualTo(finds(JobSearch.of(filter), job))
				.isEqualTo(state == expected);
		}
		assertThat(finds(JobSearch.all().waitingToRun().among(List.of(job)), job)).as("waiting to run")
			.isEqualTo(finds(JobSearch.all().waitingToRun(), job))
			.isEqualTo(!expected.isFinished() && expected != JobState.RUNNING);
	}

	@ParameterizedTest
	@EnumSource
	void eachCountIsTheSizeOfItsList(Situation situation) {
		situation.arrange(this.scene);
		// The first is counted from the indexes of the states, the second from a step.
		for (JobSearch search : List.of(JobSearch.all(), JobSearch.all().activeFrom(Instant.EPOCH))) {
			JobCatalog.Counts counts = this.scene.jobs.catalog().count(SearchCriteria.of(search));
			assertCounts(counts.all(), JobSearch.all());
			assertCounts(counts.waitingToRun(), JobSearch.all().waitingToRun());
			assertCounts(counts.retrying(), JobSearch.all().retrying());
			for (JobState state : JobState.values()) {
				assertCounts(counts.in(state), JobSearch.of(JobFilter.all().in(state)));
			}
		}
	}

	private void assertCounts(JobCatalog.Count count, JobSearch list) {
		assertThat(count.isCapped()).isFalse();
		assertThat(count.jobs()).isEqualTo(this.scene.jobs.search(list, null, 100).hits().size());
	}

	@ParameterizedTest
	@EnumSource
	void byError(Situation situation) {
		List<String> expected = switch (situation) {
			case AWAITING_RETRY, POSTPONED_AFTER_A_FAILURE, FAILED_PROBE -> List.of("retrying", "IOException");
			case POSTPONED -> List.of("retrying", "RetryLaterException");
			case DEAD_LETTER, DISMISSED, REDRIVEN_LETTER, REPLACED_LETTER, LETTER_WITH_FAILURE_JOB, FAILED_FAILURE_JOB,
					FAILED_OCCURRENCE ->
				List.of("PermanentFailureException");
			case SUPERSEDED, SUPERSEDED_WITH_LOST_LEASE, SUPERSEDED_OCCURRENCE -> List.of("superseded");
			case ERASED_LETTER -> List.of("erased");
			case READY, PARKED, SCHEDULED, RUNNING, SLEEPING, DEPENDENT, PROBING, LEASE_LOST, SUCCEEDED, CANCELLED,
					CANCELLED_WITH_LOST_LEASE, ERASED_WHILE_POSTPONED, ERASED_SUCCESS, RETRIED, REDRIVE, FAILURE_JOB,
					OCCURRENCE, HELD_OCCURRENCE ->
				List.of();
		};
		UUID job = situation.arrange(this.scene);
		assertThat(Stream.of("retrying", "IOException", "RetryLaterException", "PermanentFailureException",
				"superseded", "erased"))
			.filteredOn((name) -> finds(
					(name.equals("retrying")) ? JobSearch.all().retrying() : JobSearch.all().withError(name), job))
			.isEqualTo(expected);
	}

	@ParameterizedTest
	@EnumSource
	void deadLetters(Situation situation) {
		boolean expected = switch (situation) {
			case DEAD_LETTER, REDRIVEN_LETTER, REPLACED_LETTER, LETTER_WITH_FAILURE_JOB, FAILED_FAILURE_JOB,
					FAILED_OCCURRENCE ->
				true;
			case READY, PARKED, SCHEDULED, RUNNING, SLEEPING, DEPENDENT, AWAITING_RETRY, POSTPONED,
					POSTPONED_AFTER_A_FAILURE, PROBING, FAILED_PROBE, LEASE_LOST, SUCCEEDED, CANCELLED,
					CANCELLED_WITH_LOST_LEASE, DISMISSED, ERASED_WHILE_POSTPONED, ERASED_SUCCESS, ERASED_LETTER,
					RETRIED, REDRIVE, SUPERSEDED, SUPERSEDED_WITH_LOST_LEASE, FAILURE_JOB, OCCURRENCE, HELD_OCCURRENCE,
					SUPERSEDED_OCCURRENCE ->
				false;
		};
		UUID job = situation.arrange(this.scene);
		List<DeadLetter> letters = this.scene.jobs.deadLetters(DeadLetterFilter.all(), null, 10).items();
		assertThat(letters.stream().anyMatch((letter) -> letter.id().equals(job))).isEqualTo(expected);
	}

	private boolean finds(JobSearch search, UUID job) {
		return this.scene.jobs.search(search, null, 10).hits().stream().anyMatch((hit) -> hit.id().equals(job));
	}

}
