package dev.workhorse.internal.worker.claim;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Call;
import dev.workhorse.internal.worker.Rows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The bounded searches for ready jobs of a type, which no index serves.
 */
class JobsOfATypeIntegrationTests extends AbstractStatementTests {

	@ParameterizedTest
	@ValueSource(strings = { "null", "'a'" })
	void candidatesOfABatchAreTheReadyJobsOfItsTypeInItsQueue(String key) {
		job("queue = 'other', concurrency_key = " + key);
		job("state = 'scheduled', concurrency_key = " + key);
		job("type = 'known', concurrency_key = " + key);
		job("type = 'unknown', concurrency_key = " + key);
		job("attempt = 1, concurrency_key = " + key);
		job("type = 'unknown', concurrency_key = " + key);
		job("priority = 1, concurrency_key = " + key);
		Rows found = candidates(3);
		assertThat(found.column("attempt")).containsExactly(1, 2);
		assertThat(found.column("options")).containsExactly(null, "{\"maxAttempts\": \"5\"}");
	}

	@Test
	void searchForCandidatesSaysThatItReachedItsBound() {
		job();
		job("type = 'known', concurrency_key = 'a'");
		job();
		assertThat(candidates(2).column("matches")).containsExactly(true, false);
	}

	@Test
	void crowdedQueueIsReadInSlices() {
		job("queue = 'other'");
		job("state = 'scheduled'");
		job("type = 'unknown'");
		UUID last = job("type = 'unknown'");
		job();
		assertThat(handled().run().row("handled", "job_id")).containsExactly(false, last);
		assertThat(handled().with("after_keyless", true)
			.with("after_rank", 0)
			.with("after_run_at", NOW)
			.with("after_id", last)
			.run()
			.row("handled", "job_id")).containsExactly(true, null);
	}

	@ParameterizedTest
	@ValueSource(strings = { "priority = 0", "priority = -1", "concurrency_key = 'a'" })
	void jobThatBecameDueSinceTheLastLookIsFoundBehindTheSlice(String assignments) {
		job("type = 'unknown', concurrency_key = 'a', priority = 1, run_at = ?", at(9));
		job("type = 'unknown', concurrency_key = 'a', priority = 1");
		job("queue = 'other', concurrency_key = 'a', priority = 1, run_at = ?", at(9));
		job("state = 'scheduled', concurrency_key = 'a', priority = 1, run_at = ?", at(9));
		job(assignments);
		assertThat(handled().with("since", NOW).run().value("handled")).isEqualTo(true);
		assertThat(handled().with("since", at(1)).run().value("handled")).isEqualTo(false);
	}

	@Test
	void pausedQueueHasNoHandledJob() {
		job();
		pause("source = 'operator'");
		assertThat(handled().run().count()).isZero();
	}

	private Rows candidates(int looked) {
		return statement("worker/claim/find-batch-candidates").with("queue", "q")
			.with("type", "work")
			.with("types", List.of("work", "known"))
			.with("looked", looked)
			.with("max_jobs", 10)
			.run();
	}

	private Call handled() {
		return statement("worker/poll/find-handled-job").with("queue", "q")
			.with("types", List.of("work"))
			.with("since", "infinity")
			.with("after_keyless", false)
			.with("after_rank", Short.MIN_VALUE)
			.with("after_run_at", "-infinity")
			.with("after_id", NODE)
			.with("max_jobs", 2);
	}

}
