package dev.workhorse.internal.worker.claim;

import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Call;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Which job of an ordered key is next, for claims and for tests that run jobs one by one.
 */
class FirstInOrderIntegrationTests extends AbstractStatementTests {

	@Test
	void keyOwnerComesBeforeEarlierOnes() {
		job("concurrency_key = 'a', run_at = ?", at(-5));
		UUID expected = job("concurrency_key = 'a', holds_key = true, state = 'scheduled', run_at = ?", at(5));
		assertThat(first()).isEqualTo(expected);
	}

	@Test
	void runningJobsAndThoseOfOtherKeysOrQueuesDoNotCount() {
		running("concurrency_key = 'a'");
		job("concurrency_key = 'b'");
		job("concurrency_key = 'a', queue = 'other'");
		UUID expected = job("concurrency_key = 'a', state = 'scheduled'");
		assertThat(first()).isEqualTo(expected);
	}

	@Test
	void placeIsTheLaterOfDueTimeAndArrivalThenTheRequest() {
		UUID request = newId();
		job("concurrency_key = 'a', run_at = ?, placed_at = ?", at(-9), at(1));
		job("concurrency_key = 'a', run_at = ?, placed_at = ?", at(1), at(-9));
		job("concurrency_key = 'a'");
		UUID expected = job("concurrency_key = 'a', place_id = ?", request);
		assertThat(first()).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			value = { "concurrency_key = 'b' | false", "concurrency_key = 'b', queue = 'other' | true",
					"concurrency_key = null | true", "concurrency_key = 'b', holds_key = true | true",
					"concurrency_key = 'b', worker = gen_random_uuid() | true" })
	void jobGivesUpItsPlaceOnlyWhileTheOneItWaitsForIsBehindIt(String before, boolean keepsPlace) {
		UUID waiting = job("concurrency_key = 'a', state = 'waiting', after_id = ?", job(before));
		UUID later = job("concurrency_key = 'a'");
		assertThat(first()).isEqualTo((keepsPlace) ? waiting : later);
	}

	@Test
	void nextJobIsReadyOfAKnownTypeAndNotPaused() {
		job("state = 'scheduled', queue = 'open'");
		job("type = 'unknown', queue = 'open'");
		job();
		pause("source = 'operator'");
		UUID expected = job("queue = 'open'");
		assertThat(next().run().value("job_id")).isEqualTo(expected);
	}

	@Test
	void nextJobOfAnOrderedQueueIsTheFirstOfAnIdleKeyUnlessItIsNamed() {
		job("concurrency_key = 'a', state = 'scheduled'");
		UUID second = job("concurrency_key = 'a'");
		running("concurrency_key = 'b'");
		job("concurrency_key = 'b'");
		running("concurrency_key = 'c', queue = 'other'");
		UUID idle = job("concurrency_key = 'c'");
		assertThat(next().run().value("job_id")).isEqualTo(second);
		Call ordered = next().with("ordered_queues", List.of("q"));
		assertThat(ordered.run().value("job_id")).isEqualTo(idle);
		UUID keyless = job("priority = 1");
		assertThat(ordered.run().value("job_id")).isEqualTo(keyless);
		assertThat(ordered.with("job_id", second).run().value("job_id")).isEqualTo(second);
	}

	@Test
	void onlyAJobWithAKeyOwnsIt() {
		UUID keyed = job("concurrency_key = 'a'");
		job("concurrency_key = 'b'");
		statement("worker/claim/hold-key").with("job_id", keyed).run();
		statement("worker/claim/hold-key").with("job_id", job()).run();
		assertThat(select("select job_id from workhorse.job_run where holds_key").column()).containsExactly(keyed);
	}

	private Object first() {
		return select("""
				select job_id from workhorse.job_run where ctid = (select row_id from workhorse.first_in_order('q',
				  'a'))""").value();
	}

	private Call next() {
		return statement("worker/claim/find-next-job").with("types", List.of("work")).with("ordered_queues", List.of());
	}

}
