package dev.workhorse.internal.worker.claim;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Call;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code claim-jobs.sql} and the parts that all claims share.
 */
class ClaimJobsIntegrationTests extends AbstractStatementTests {

	@ParameterizedTest
	@CsvSource({ "false, 3", "true, 2" })
	void continuingASuspendedAttemptCountsAsNoNewOne(boolean suspended, int attempt) {
		job("attempt = 2, suspended = ?", suspended);
		assertThat(claim().run().value("attempt")).isEqualTo(attempt);
	}

	@Test
	void fenceIsAtLeastTheTimeAndAlwaysGrows() {
		long micros = NOW.toEpochMilli() * 1_000;
		job();
		job("fence = ?", micros + 5);
		assertThat(claim().run().column("fence")).containsExactlyInAnyOrder(micros, micros + 6);
	}

	@Test
	void claimAheadLeavesOutJobsThatMustNotGoBackUncounted() {
		UUID any = job();
		job("crashes = 1");
		job("type = 'once'");
		setJob(job(), "options = '{\"maxAttempts\": \"1\"}'");
		assertThat(claim().with("ahead_types", List.of("work")).run().column("job_id")).containsExactly(any);
		assertThat(claim().run().count()).isEqualTo(3);
		assertThat(select("select job_id from workhorse.job_run where ahead").column()).containsExactly(any);
	}

	@Test
	void claimLeavesTheKeyHeldAndForgetsAnEarlierPurge() {
		UUID job = job("concurrency_key = 'a', holds_key = true, purge_request = '{}'");
		claim().run();
		assertThat(run(job, "state, holds_key, purge_request")).containsExactly("running", true, null);
	}

	@Test
	void longPayloadIsLeftOutEvenIfItIsStoredCompressed() {
		setJob(job(), "payload = to_jsonb(repeat('a', 10000))");
		assertThat(claim().with("longest_payload", 1_000).run().value("payload")).isNull();
		job();
		assertThat(claim().with("longest_payload", 1_000).run().value("payload")).isEqualTo("1");
	}

	@Test
	void claimTakesOnlyReadyJobsOfItsQueueAndTypes() {
		job("queue = 'other'");
		job("type = 'unknown'");
		job("state = 'scheduled'");
		assertThat(claim().run().count()).isZero();
	}

	@Test
	void jobsWithAndWithoutAKeyShareOneOrder() {
		job("run_at = ?", at(-1));
		UUID second = job("run_at = ?, concurrency_key = 'a'", at(-2));
		UUID first = job("priority = 1");
		UUID third = job("run_at = ?, concurrency_key = 'b'", at(-2));
		assertThat(claim().with("max_jobs", 3).run().column("job_id")).containsExactlyInAnyOrder(first, second, third);
	}

	@ParameterizedTest
	@ValueSource(strings = { "null", "'a'" })
	void stretchBeginsAfterItsCursorAndEndsBeforeTheNextPriority(String key) {
		UUID high = job("priority = 1, concurrency_key = " + key);
		UUID passed = job("concurrency_key = " + key);
		UUID next = job("concurrency_key = " + key);
		Call claim = claim().with("after_ranks", List.of(Short.MIN_VALUE, 0))
			.with("after_run_ats", List.of("-infinity", NOW))
			.with("after_ids", List.of(passed, passed))
			.with("end_ranks", List.of(0, Short.MAX_VALUE));
		assertThat(claim.run().column("job_id")).containsExactlyInAnyOrder(high, next);
	}

	@Test
	void lockedRunsAreSkipped() {
		job();
		job("concurrency_key = 'a'");
		assertThat(whileLocked("select from workhorse.job_run for update", claim()::run).count()).isZero();
	}

	@Test
	void pausedQueueLeavesAllItsJobs() {
		job();
		pause("probe_at = ?", NOW);
		assertThat(claim().run().row("job_id", "left_since")).satisfiesExactly((job) -> assertThat(job).isNull(),
				(since) -> assertThat((Instant) since).isBefore(Instant.EPOCH));
	}

	@Test
	void jobThatALingeringHandlerHoldsBackIsLeftOut() {
		node(NODE, at(30));
		lingering("key_hash = sha256('key')");
		UUID held = job("run_at = ?", at(-9));
		setJob(held, "key_hash = sha256('key'), key_exclusive = true");
		assertThat(claim().run().row("job_id", "left_since")).containsExactly(null, at(-9));
		UUID other = job();
		assertThat(claim().run().row("job_id", "left_since")).containsExactly(other, at(-9));
		setRun(held, "state = 'scheduled'");
		assertThat(claim().run().count()).isZero();
		setRun(held, "state = 'ready', queue = 'other'");
		assertThat(claim().run().count()).isZero();
	}

	@Test
	void onlyTheLastJobTellsWhereTheNextClaimContinues() {
		job("run_at = ?", at(-2));
		job("run_at = ?", at(-1));
		assertThat(claim().run().column("last_run_at")).containsExactlyInAnyOrder(null, at(-1));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			watched = false             | key_mode = null               | true
			watched = false             | key_mode = 'idempotency'      | true
			watched = false             | key_mode = 'dedupe'           | false
			watched = true              | key_mode = null               | false
			next_id = gen_random_uuid() | key_mode = null               | false
			watched = false             | parent_id = gen_random_uuid() | false
			watched = false             | occurrence = '{}'             | false
			""")
	void jobIsStandaloneUnlessOthersDependOnWhenItEnds(String run, String job, boolean standalone) {
		setJob(job(run), job);
		assertThat(claim().run().value("standalone")).isEqualTo(standalone);
	}

	private Call claim() {
		return statement("worker/claim/claim-jobs").with("queue", "q")
			.with("types", List.of("work", "once"))
			.with("max_jobs", 10)
			.with("worker", NODE)
			.with("lease_ms", 30_000)
			.with("longest_payload", 100)
			.with("after_ranks", List.of(Short.MIN_VALUE))
			.with("after_run_ats", List.of("-infinity"))
			.with("after_ids", List.of(NODE))
			.with("end_ranks", List.of(Short.MAX_VALUE));
	}

}
