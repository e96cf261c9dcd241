package dev.workhorse.internal.worker.recording;

import java.util.List;

import dev.workhorse.internal.durable.Lease;
import dev.workhorse.internal.worker.AbstractStatementTests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code find-endings.sql}.
 */
class FindEndingsIntegrationTests extends AbstractStatementTests {

	@Test
	void attemptThatStillHasItsLeaseHasNoEnding() {
		assertThat(endings(running(), 1)).isEmpty();
		assertThat(endings(takenOver(), 1)).containsExactly("lost");
	}

	@Test
	void erasureComesBeforeTheOutcome() {
		Lease lease = new Lease(finished("cancelled"), FENCE);
		setJob(lease.jobId(), "options = '{\"erased\": true}'");
		assertThat(endings(lease, 1)).containsExactly("erased");
	}

	@ParameterizedTest
	@CsvSource({ "7, lost", "6, cancelled" })
	void recoveryOfThisLeaseComesBeforeTheOutcome(int recoveredFence, String ending) {
		Lease lease = new Lease(finished("cancelled"), FENCE);
		history(lease.jobId(), "lease-expired", 1, "{\"fence\": %d}".formatted(recoveredFence));
		history(job(), "lease-expired", 1, "{\"fence\": 7}");
		assertThat(endings(lease, 1)).containsExactly(ending);
	}

	@ParameterizedTest
	@CsvSource({ "7, lost", "6, succeeded" })
	void outcomeAfterAnOperatorsRetryBelongsToNoEarlierAttempt(int retryFence, String ending) {
		Lease lease = new Lease(finished("succeeded"), FENCE);
		setJob(lease.jobId(), "retry_fence = ?", retryFence);
		assertThat(endings(lease, 1)).containsExactly(ending);
	}

	@ParameterizedTest
	@CsvSource({ "7, postponed", "6, lost" })
	void postponementCountsOnlyWithItsFence(int fence, String ending) {
		Lease lease = putBack();
		history(lease.jobId(), "postponed", 1, "{\"fence\": %d}".formatted(fence));
		history(job(), "postponed", 1, "{\"fence\": 7}");
		history(lease.jobId(), "cancel-requested", 1, "{\"fence\": 7}");
		finished("failed");
		assertThat(endings(lease, 1)).containsExactly(ending);
	}

	@ParameterizedTest
	@CsvSource({ "0, lost", "1, failed", "2, failed", "3, lost" })
	void outcomeMayLeaveOutAnAttemptThatNeverRan(int attempt, String ending) {
		assertThat(endings(new Lease(finished("failed"), FENCE), attempt)).containsExactly(ending);
	}

	@ParameterizedTest
	@CsvSource({ "attempt-released, 1, released", "attempt-failed, 1, retried", "attempt-failed, 2, lost",
			"cancel-requested, 1, lost" })
	void historyTellsOfThisAttemptOnly(String kind, int attempt, String ending) {
		Lease lease = putBack();
		history(lease.jobId(), kind, attempt, null);
		history(job(), "attempt-failed", 1, null);
		history(job(), "retried", 1, null);
		assertThat(endings(lease, 1)).containsExactly(ending);
	}

	@Test
	void historyBeforeAnOperatorsRetryIsIgnored() {
		Lease lease = putBack();
		history(lease.jobId(), "attempt-failed", 1, null);
		history(lease.jobId(), "retried", 1, null);
		assertThat(endings(lease, 1)).containsExactly("lost");
	}

	@ParameterizedTest
	@CsvSource({ "7, suspended", "6, lost" })
	void waitCountsOnlyWithItsFence(int fence, String ending) {
		Lease lease = putBack();
		execute("""
				insert into workhorse.job_wait (job_id, name, kind, seq, fence, since) values (?, 'nap', 'sleep', 1,
				  ?, ?)""", lease.jobId(), fence, NOW);
		assertThat(endings(lease, 1)).containsExactly(ending);
		assertThat(endings(putBack(), 1)).containsExactly("lost");
	}

	private List<Object> endings(Lease lease, int attempt) {
		return statement("worker/recording/find-endings").with(lease)
			.with("attempts", List.of(attempt))
			.run()
			.column("ending");
	}

}
