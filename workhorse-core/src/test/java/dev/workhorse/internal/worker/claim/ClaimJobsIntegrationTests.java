package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.workhorse.handler.EventMetadata;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Call;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.internal.worker.claim.PostgresClaims.Claim;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code claim-jobs.sql}, its fast form, and the parts that all claims share.
 */
class ClaimJobsIntegrationTests extends AbstractStatementTests {

	private static final String FREE_RUNS = "select job_id from workhorse.job_run for update skip locked";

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
		UUID crashed = job("crashes = 1");
		job("type = 'once'");
		setJob(job(), "options = '{\"maxAttempts\": \"1\"}'");
		assertThat(claim().with("ahead_types", List.of("work")).run().column("job_id")).containsExactly(any);
		assertThat(claim().run().count()).isEqualTo(3);
		assertThat(select("select job_id from workhorse.job_run where ahead").column()).containsExactlyInAnyOrder(any,
				crashed);
	}

	@Test
	void claimKeepsTheKeyOwnerAndForgetsAnEarlierPurge() {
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
		assertThat(claim().run().row("job_id", "left_since")).containsOnlyNulls();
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

	@ParameterizedTest
	@ValueSource(strings = { "null", "'a'" })
	void allStretchesTogetherLockNoMoreRunsOfAKindThanAreWanted(String key) {
		job("priority = 1, concurrency_key = " + key);
		job("concurrency_key = " + key);
		UUID left = job("concurrency_key = " + key);
		Call claim = claim().with("max_jobs", 2)
			.with("after_ranks", List.of(Short.MIN_VALUE, 0))
			.with("after_run_ats", List.of("-infinity", "-infinity"))
			.with("after_ids", List.of(NODE, NODE))
			.with("end_ranks", List.of(0, Short.MAX_VALUE));
		assertThat(seenDuring(claim::run, FREE_RUNS).column()).containsExactly(left);
	}

	@Test
	void claimOfAPausedQueueLocksNothing() {
		UUID job = job();
		pause("probe_at = ?", NOW);
		assertThat(seenDuring(claim()::run, FREE_RUNS).column()).containsExactly(job);
	}

	@Test
	void lockedRunsAreSkipped() {
		job();
		job("concurrency_key = 'a'");
		assertThat(whileLocked("select from workhorse.job_run for update", claim()::run).value("job_id")).isNull();
	}

	@Test
	void pausedQueueLeavesAllItsJobs() {
		job();
		pause("probe_at = ?", NOW);
		assertThat(claim().run().row("job_id", "left_since")).satisfiesExactly((job) -> assertThat(job).isNull(),
				(since) -> assertThat((Instant) since).isBefore(Instant.EPOCH));
	}

	@Test
	void jobThatALingeringHandlerBlocksIsLeftOut() {
		node(NODE, at(30));
		lingering("key_hash = sha256('key')");
		UUID held = job("run_at = ?", at(-9));
		setJob(held, "key_hash = sha256('key'), key_exclusive = true");
		assertThat(claim().run().row("job_id", "left_since")).containsExactly(null, at(-9));
		UUID other = job();
		assertThat(claim().run().row("job_id", "left_since")).containsExactly(other, at(-9));
		setRun(held, "state = 'scheduled'");
		assertThat(claim().run().row("job_id", "left_since")).containsOnlyNulls();
		setRun(held, "state = 'ready', queue = 'other'");
		assertThat(claim().run().row("job_id", "left_since")).containsOnlyNulls();
	}

	@Test
	void jobsComeInOrderWithTheCursorOfTheLast() {
		UUID last = new UUID(-1, 0);
		UUID fourth = new UUID(0, -1);
		for (UUID id : List.of(last, fourth)) {
			UUID job = job();
			setRun(job, "job_id = ?", id);
			setJob(job, "id = ?", id);
		}
		UUID third = job("concurrency_key = 'a'");
		UUID first = job("priority = 1");
		UUID second = job("run_at = ?", at(-1));
		Claim claim = claimAndRead();
		assertThat(claim.jobs()).extracting((job) -> job.lease().jobId())
			.containsExactly(first, second, third, fourth, last);
		assertThat(claim.positions()).last().isEqualTo(new ClaimCursor(0, NOW, last));
	}

	@Test
	void jobTellsItsEventAndItsTimesByTheClockOfTheClaim() {
		setJob(job("run_at = ?", at(-9)), """
				options = '{"deadline": "2030-01-01T00:01:00Z"}',
				event = '{"id": "%s", "name": "paid", "emittedAt": "2029-12-31T23:59:50.000000Z"}'""".formatted(NODE));
		ClaimedJob job = claimAndRead().jobs().get(0);
		assertThat(job.untilDeadline()).hasSeconds(60);
		assertThat(job.metadata().overdue()).hasSeconds(9);
		assertThat(job.metadata().event()).isEqualTo(new EventMetadata(NODE, "paid", at(-10)));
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

	@Test
	void fastFormTakesTheSameJobsInTheSameOrder() {
		job("queue = 'other'");
		job("type = 'unknown'");
		job("state = 'scheduled'");
		node(NODE, at(30));
		lingering("key_hash = sha256('key')");
		setJob(job("priority = 9"), "key_hash = sha256('key'), key_exclusive = true");
		UUID locked = job("priority = 8");
		job();
		UUID second = job("run_at = ?, concurrency_key = 'a'", at(-2));
		UUID first = job("priority = 1");
		UUID third = job("run_at = ?", at(-2));
		assertThat(whileLocked("select from workhorse.job_run where job_id = '%s' for update".formatted(locked),
				() -> claims().claimFromStart(request(3))))
			.extracting((job) -> job.lease().jobId())
			.containsExactly(first, second, third);
	}

	@Test
	void fastFormClaimsNothingFromAPausedQueue() {
		job();
		pause("probe_at = ?", NOW);
		assertThat(claims().claimFromStart(request(10))).isEmpty();
	}

	private Claim claimAndRead() {
		return claims().claim(request(10));
	}

	private PostgresClaims claims() {
		return new PostgresClaims(new SchemaJdbc(this.database.dataSource(), "workhorse"), NODE, Duration.ofSeconds(30),
				100);
	}

	private static ClaimRequest request(int maxJobs) {
		return new ClaimRequest("q", List.of("work"), null, maxJobs, ClaimRequest.FROM_START);
	}

	private Call claim() {
		return statement("worker/claim/claim-jobs").with("queue", "q")
			.with("types", List.of("work", "once"))
			.with("max_jobs", 10)
			.with("worker", NODE)
			.with("lease_ms", 30_000)
			.with("longest_payload", 100)
			.with("obeys_key_concurrency", false)
			.with("obeys_key_rate", false)
			.with("after_ranks", List.of(Short.MIN_VALUE))
			.with("after_run_ats", List.of("-infinity"))
			.with("after_ids", List.of(NODE))
			.with("end_ranks", List.of(Short.MAX_VALUE));
	}

}
