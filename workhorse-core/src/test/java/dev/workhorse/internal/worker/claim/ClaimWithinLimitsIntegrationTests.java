package dev.workhorse.internal.worker.claim;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.internal.worker.AbstractStatementTests;
import dev.workhorse.internal.worker.Call;
import dev.workhorse.internal.worker.Rows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what {@code claim-within-limits.sql} counts for the limits of a queue and of its
 * keys.
 */
class ClaimWithinLimitsIntegrationTests extends AbstractStatementTests {

	@Test
	void pausedQueueReturnsNoRow() {
		job();
		pause("source = 'operator'");
		assertThat(claim().with("running", 1).run().count()).isZero();
	}

	@Test
	void claimWithoutRoundRobinIsNeverBusy() {
		assertThat(claim().with("running", 5).run().value("busy")).isEqualTo(false);
	}

	@Test
	void queueCountsItsRunningJobsAndLingeringHandlers() {
		node(NODE, at(30));
		running();
		running("queue = 'other'");
		lingering("queue = 'q'");
		lingering("queue = 'other'");
		job("state = 'scheduled'");
		assertThat(claim().with("running", 5).run().value("capacity")).isEqualTo(3);
		assertThat(claim().with("running", 1).run().value("capacity")).isEqualTo(0);
	}

	@Test
	void keyCountsItsRunningJobsAndLingeringHandlers() {
		node(NODE, at(30));
		running("concurrency_key = 'a'");
		running("concurrency_key = 'b'");
		running("concurrency_key = 'a', queue = 'other'");
		lingering("concurrency_key = 'a'");
		lingering("concurrency_key = 'b'");
		Stream.of("a", "a", "a").forEach(this::keyed);
		assertThat(perKey(4).run().column("limited_key")).containsExactly("a", "a");
	}

	@Test
	void jobsWithAndWithoutAKeyShareTheCapacityOfTheQueue() {
		job();
		UUID first = job("concurrency_key = 'a', run_at = ?", at(-2));
		UUID second = job("run_at = ?", at(-1));
		keyed("b");
		Rows claimed = claim().with("running", 2).run();
		assertThat(claimed.column("job_id")).containsExactlyInAnyOrder(first, second);
		assertThat(claimed.column("limited_key")).containsOnlyNulls();
	}

	@Test
	void queueIsLockedOnlyIfItHasALimitOfItsOwn() {
		String tryLock = "select pg_try_advisory_xact_lock(workhorse.limit_lock('q', null))";
		assertThat(seenDuring(claim().with("running", 1)::run, tryLock).value()).isEqualTo(false);
		assertThat(seenDuring(claim().with("starts", 1).with("period_ms", 1_000)::run, tryLock).value())
			.isEqualTo(false);
		assertThat(seenDuring(perKey(1)::run, tryLock).value()).isEqualTo(true);
	}

	@Test
	void lockedRunsAreSkipped() {
		job();
		keyed("a");
		assertThat(whileLocked("select from workhorse.job_run for update", claim().with("running", 5)::run)
			.value("job_id")).isNull();
	}

	@Test
	void jobThatWillEndWithoutItsHandlerUsesNoRate() {
		job("crashes = 2");
		job("crashes = 3");
		setJob(job(), "options = jsonb_build_object('deadline', cast(? as text))", NOW);
		setJob(job(), "options = jsonb_build_object('deadline', cast(? as text))", at(1));
		assertThat(claim().with("starts", 9).with("period_ms", 1_000).run().count()).isEqualTo(4);
		assertThat(select("select concurrency_key, starts from workhorse.start_log").row()).containsExactly("", 2);
	}

	@Test
	void rateOfKeysLogsNothingForTheQueueOrForJobsWithoutAKey() {
		job();
		keyed("a");
		keyed("a");
		perKey(5).with("starts_per_key", 9).with("period_ms_per_key", 1_000).run();
		assertThat(select("select concurrency_key, starts from workhorse.start_log").row()).containsExactly("a", 2);
	}

	@Test
	void rateOfTheQueueLogsNothingForKeysOrForAnEmptyClaim() {
		Call claim = perKey(5).with("starts", 9).with("period_ms", 1_000);
		claim.run();
		keyed("a");
		claim.run();
		assertThat(select("select concurrency_key, starts from workhorse.start_log").row()).containsExactly("", 1);
	}

	@Test
	void onlyARateThatIsUsedUpTellsWhenToTryAgain() {
		execute("""
				insert into workhorse.start_log (queue, concurrency_key, at, earlier, starts, keep_until)
				values ('q', '', ?, 0, 2, ?)""", at(-1), at(9));
		assertThat(claim().with("starts", 3).with("period_ms", 10_000).run().row("capacity", "rate_free_ms"))
			.containsExactly(1, null);
		assertThat(claim().with("starts", 2).with("period_ms", 10_000).run().row("capacity", "rate_free_ms"))
			.containsExactly(0, 9_000);
	}

	@Test
	void jobOwnsItsKeyOnlyInAnOrderedQueue() {
		UUID unordered = job("concurrency_key = 'a', holds_key = true");
		perKey(1).run();
		UUID ordered = keyed("b");
		job();
		assertThat(perKey(1).with("ordered", true).run().count()).isEqualTo(2);
		assertThat(run(unordered, "state")).containsExactly("running");
		assertThat(select("select job_id from workhorse.job_run where holds_key").column()).containsExactly(ordered);
	}

	@Test
	void keysBeginAfterTheRoundRobinCursorAndWrapAroundOnce() {
		Stream.of("a", "b", "c", "d").forEach(this::keyed);
		assertThat(perKey(1).with("first_key", "b").with("max_jobs", 3).run().column("limited_key"))
			.containsExactlyInAnyOrder("c", "d", "a");
	}

	@Test
	void roundEndsAtTheKeyAfterWhichItBegan() {
		Stream.of("a", "b", "c").forEach(this::full);
		assertThat(perKey(1).with("first_key", "a").with("max_skipped_keys", 4).run().row("at_key", "early"))
			.containsExactly("a", false);
	}

	@Test
	void higherPriorityComesBeforeTheRoundRobinOfKeys() {
		keyed("a");
		UUID high = job("concurrency_key = 'b', priority = 1");
		job("concurrency_key = 'c', priority = 2, queue = 'other'");
		assertThat(perKey(1).with("max_jobs", 1).run().column("job_id")).containsExactly(high);
	}

	@Test
	void keyThatIsFoundAtTwoPrioritiesLeavesRoomForOthers() {
		job("concurrency_key = 'a', priority = 1");
		keyed("a");
		keyed("b");
		assertThat(perKey(1).with("max_jobs", 2).run().column("limited_key")).containsExactlyInAnyOrder("a", "b");
	}

	@Test
	void keyGivesNoJobBelowThePriorityAtWhichItWasFound() {
		UUID high = job("concurrency_key = 'a', priority = 1");
		keyed("a");
		Call claim = perKey(2).with("max_jobs", 2).with("max_skipped_keys", 1);
		job("concurrency_key = 'b', priority = 1, type = 'unknown'");
		assertThat(claim.run().column("job_id")).containsExactly(high);
	}

	@Test
	void freedKeyIsTriedOnlyAfterTheRoundRobinHasGivenUp() {
		Stream.of("a", "b").forEach(this::full);
		keyed("c");
		keyed("z");
		assertThat(perKey(1).with("max_skipped_keys", 2)
			.with("freed_keys", List.of("z"))
			.run()
			.row("limited_key", "at_key", "early")).containsExactly("z", "b", true);
		assertThat(
				whileKeyIsLocked("z", perKey(1).with("freed_keys", List.of("z"))).row("limited_key", "busy", "early"))
			.containsExactly("c", false, false);
	}

	@Test
	void keyThatAnotherClaimHasLockedIsSkippedAndReported() {
		keyed("a");
		keyed("b");
		assertThat(whileKeyIsLocked("a", perKey(1)).row("limited_key", "busy")).containsExactly("b", true);
		assertThat(whileKeyIsLocked("a", perKey(1).with("max_skipped_keys", 0).with("freed_keys", List.of("a")))
			.row("job_id", "busy")).containsExactly(null, true);
	}

	@Test
	void keyWithNothingToStartIsNotLocked() {
		full("a");
		job("concurrency_key = 'b', type = 'unknown'");
		assertThat(seenDuring(perKey(1)::run,
				"select pg_try_advisory_xact_lock(workhorse.limit_lock('q', key)) from unnest(array['a', 'b']) as key")
			.column()).containsExactly(true, true);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void freedKeyIsCountedAgainUnderItsLock(boolean ordered) {
		full("full");
		job("concurrency_key = 'foreign', type = 'unknown'");
		job("concurrency_key = 'later', state = 'scheduled'");
		job("concurrency_key = 'elsewhere', queue = 'other'");
		Call claim = perKey(1).with("ordered", ordered)
			.with("max_skipped_keys", 0)
			.with("freed_keys", List.of("full", "foreign", "later", "elsewhere"));
		assertThat(claim.run().value("job_id")).isNull();
	}

	@Test
	void lockedFirstJobOfAnOrderedKeyIsNotOvertaken() {
		keyed("a");
		keyed("a");
		assertThat(whileLocked("select from workhorse.job_run order by job_id limit 1 for update",
				perKey(1).with("ordered", true)::run)
			.value("job_id")).isNull();
	}

	@Test
	void fullQueueSkipsTheRoundRobin() {
		running();
		keyed("a");
		assertThat(perKey(1).with("running", 1).run().row("capacity", "at_key", "early")).containsExactly(0, null,
				null);
	}

	@Test
	void keyGivesAFreeJobOfItsQueueAndOfAKnownType() {
		job("concurrency_key = 'a', queue = 'other'");
		job("concurrency_key = 'a', type = 'unknown'");
		job("concurrency_key = 'a', attempt = 1");
		UUID free = keyed("a");
		assertThat(whileLocked("select from workhorse.job_run where attempt = 1 for update", perKey(1)::run)
			.column("job_id")).containsExactly(free);
	}

	@Test
	void onlyKeysOfThisQueueThatGiveNothingCountAsSkipped() {
		job("concurrency_key = 'a', queue = 'other'");
		Stream.of("b", "b", "c").forEach(this::keyed);
		assertThat(perKey(2).with("max_skipped_keys", 1).with("max_jobs", 3).run().column("early"))
			.containsExactly(false, false, false);
	}

	@Test
	void roundRobinStopsAtTheKeyThatFillsTheClaim() {
		job("concurrency_key = 'a', priority = 1");
		Stream.of("b", "b", "c").forEach(this::keyed);
		job("concurrency_key = 'a', queue = 'other', priority = 1");
		assertThat(perKey(2).with("max_jobs", 3).run().column("at_key")).containsExactly("b", "b", "b");
	}

	@Test
	void keyCountsOnlyItsJobsOfTheCurrentPriority() {
		job("concurrency_key = 'a', priority = 1");
		keyed("a");
		job("concurrency_key = 'b', priority = 1");
		assertThat(perKey(2).with("max_jobs", 2).run().column("limited_key")).containsExactlyInAnyOrder("a", "b");
	}

	@ParameterizedTest
	@ValueSource(strings = { "state = 'scheduled'", "type = 'unknown'" })
	void orderedKeyWhoseFirstJobCannotStartIsSkippedForTheNextKey(String first) {
		job("concurrency_key = 'a', " + first);
		keyed("a");
		keyed("b");
		assertThat(perKey(1).with("ordered", true).with("max_jobs", 1).run().value("limited_key")).isEqualTo("b");
	}

	@Test
	void claimTellsWhenTheFirstKeyThatHasUsedUpItsRateMayStartAgain() {
		execute("""
				insert into workhorse.start_log (queue, concurrency_key, at, earlier, starts, keep_until)
				values ('q', 'a', ?, 0, 2, ?), ('q', 'b', ?, 0, 2, ?), ('q', 'c', ?, 0, 1, ?), ('q', '', ?, 0, 2, ?)""",
				at(-1), NOW, at(-2), NOW, at(-3), NOW, at(-4), NOW);
		Stream.of("a", "b", "c").forEach(this::keyed);
		assertThat(perKey(1).with("starts_per_key", 2)
			.with("period_ms_per_key", 10_000)
			.run()
			.row("limited_key", "rate_free_ms")).containsExactly("c", 8_000);
	}

	@Test
	void lowerOfConcurrencyAndRateCounts() {
		assertThat(claim().with("running", 2).with("starts", 5).with("period_ms", 1_000).run().value("capacity"))
			.isEqualTo(2);
		assertThat(claim().with("running", 5).with("starts", 3).with("period_ms", 1_000).run().value("capacity"))
			.isEqualTo(3);
	}

	@Test
	void olderJobsWithoutAKeyDoNotCrowdOutThoseWithOne() {
		IntStream.range(0, 24).forEach((i) -> {
			job("run_at = ?", at(-1));
			keyed("key-" + i);
		});
		// The choice is random, and takes no job with a key once in 3e13 claims.
		assertThat(perKey(1).with("max_jobs", 24).run().column("limited_key")).hasSize(24).anyMatch(Objects::nonNull);
	}

	@Test
	void roundRobinWhoseJobsWereLockedSaysThatOtherKeysMayHaveSome() {
		keyed("a");
		keyed("b");
		assertThat(whileLocked("select from workhorse.job_run for update", perKey(1).with("max_jobs", 1)::run)
			.row("job_id", "early")).containsExactly(null, true);
	}

	private UUID keyed(String key) {
		return job("concurrency_key = ?", key);
	}

	private void full(String key) {
		running("concurrency_key = ?", key);
		keyed(key);
	}

	private Rows whileKeyIsLocked(String key, Call claim) {
		return whileLocked("select workhorse.try_lock_key('q', '%s')".formatted(key), claim::run);
	}

	private Call perKey(int running) {
		return claim().with("in_turns", true).with("running_per_key", running);
	}

	private Call claim() {
		return statement("worker/claim/claim-within-limits").with("queue", "q")
			.with("types", List.of("work"))
			.with("max_jobs", 10)
			.with("worker", NODE)
			.with("lease_ms", 30_000)
			.with("longest_payload", 100)
			.with("obeys_key_concurrency", false)
			.with("obeys_key_rate", false)
			.with("in_turns", false)
			.with("ordered", false)
			.with("first_key", "")
			.with("rank", Short.MIN_VALUE)
			.with("round", 2)
			.with("key", "")
			.with("after_ranks", List.of(Short.MIN_VALUE))
			.with("after_run_ats", List.of("-infinity"))
			.with("after_ids", List.of(NODE))
			.with("end_ranks", List.of(Short.MAX_VALUE))
			.with("running_since", "-infinity")
			.with("freed_keys", List.of())
			.with("max_skipped_keys", 24)
			.with("max_crashes", 3);
	}

}
