package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.internal.worker.claim.QueueSettings.Limits;
import dev.workhorse.internal.worker.claim.QueueSettings.Rate;
import dev.workhorse.internal.worker.scan.OldSnapshot;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How {@link LimitedClaims} goes from key to key, and how long it waits between claims.
 */
class KeyRoundsIntegrationTests extends AbstractPartsTests {

	private static final QueueSettings ONE_PER_KEY = QueueSettings.DEFAULTS.withKeyLimits(new Limits(1, null));

	private static final QueueSettings ONE_A_MINUTE = QueueSettings.DEFAULTS
		.withKeyLimits(new Limits(null, new Rate(1, MINUTE)));

	private static final Duration PAUSE = Duration.ofMillis(5);

	private static final Duration LONG = Duration.ofSeconds(1);

	private LimitedClaims limited;

	@BeforeEach
	void onePerKey() {
		this.limited = limitedBy(ONE_PER_KEY);
	}

	@Test
	void nextClaimContinuesAfterManyFullKeysAndThenRests() {
		fullKeys();
		UUID last = job("concurrency_key = 'z'");
		assertThat(claim(5)).isEqualTo(new SlotClaim(List.of(), PAUSE));
		SlotClaim second = claim(5);
		assertThat(ids(second.jobs())).containsExactly(last);
		assertThat(second.untilNext()).isGreaterThan(LONG);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void newsDuringARoundCallsForAnotherRound(boolean freed) {
		fullKeys();
		claim(5);
		if (freed) {
			this.limited.onKeyFreed("passed");
		}
		else {
			this.limited.onJobReady();
		}
		assertThat(claim(5).untilNext()).isEqualTo(PAUSE);
		claim(5);
		assertThat(claim(5).untilNext()).isGreaterThan(LONG);
	}

	@Test
	void keysAreServedRoundRobinFromClaimToClaim() {
		Stream.of("a", "a", "b").forEach((key) -> job("concurrency_key = ?", key));
		this.limited = limitedBy(QueueSettings.DEFAULTS.withKeyLimits(new Limits(2, null)));
		assertThat(claim(1).untilNext()).isZero();
		assertThat(claim(1).jobs()).extracting(ClaimedJob::limitedConcurrencyKey).containsExactly("b");
	}

	@Test
	void busyKeyIsTriedAgainSoon() {
		job("concurrency_key = 'a'");
		assertThat(whileLocked("select workhorse.try_lock_key('q', 'a')", () -> claim(5)))
			.isEqualTo(new SlotClaim(List.of(), PAUSE));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void freedKeyStaysAheadOfTheRoundRobinIfItWasBusyOrTheClaimFull(boolean busy) {
		fullKeys();
		fullKeys();
		UUID freed = job("concurrency_key = 'z'");
		this.limited.onKeyFreed("z");
		if (busy) {
			whileLocked("select workhorse.try_lock_key('q', 'z')", () -> claim(1));
		}
		else {
			job("concurrency_key = '!'");
			claim(1);
		}
		assertThat(ids(claim(1).jobs())).containsExactly(freed);
	}

	@Test
	void queueWhoseRateIsUsedUpWaitsForItButNotTooBriefly() {
		this.limited = limitedBy(QueueSettings.DEFAULTS.withQueueLimits(new Limits(null, new Rate(1, MINUTE))));
		job();
		assertThat(claim(5).jobs().get(0).limited().blocksOthers()).isFalse();
		assertThat(claim(5).untilNext()).isEqualTo(MINUTE.plusMillis(500));
		this.database.clock().advance(MINUTE.plusMillis(499));
		assertThat(claim(5).untilNext()).hasMillis(10);
	}

	@Test
	void startOfAKeyWithARateIsFollowedByAClaimThatFindsHowLongToWait() {
		this.limited = limitedBy(
				QueueSettings.DEFAULTS.withKeyLimits(new Limits(null, new Rate(2, Duration.ofSeconds(20)))));
		jobs(3, "concurrency_key = 'a'");
		assertThat(claim(5).untilNext()).isLessThanOrEqualTo(Duration.ofSeconds(10));
		assertThat(claim(5).untilNext()).isLessThanOrEqualTo(Duration.ofMillis(20_500));
	}

	@Test
	void jobOfALimitedKeyBlocksOthers() {
		job("concurrency_key = 'a'");
		assertThat(claim(1).jobs().get(0).limited().blocksOthers()).isTrue();
	}

	@Test
	void claimWithoutStartsDoesNotWaitForARate() {
		this.limited = limitedBy(QueueSettings.DEFAULTS.withKeyLimits(new Limits(null, new Rate(1_000, MINUTE))));
		assertThat(claim(1).untilNext()).isGreaterThan(LONG);
	}

	@Test
	void earlierOfTwoRatesEndsTheWait() {
		this.limited = limitedBy(ONE_A_MINUTE);
		usedUpKeys(1);
		this.database.clock().advance(Duration.ofSeconds(50));
		job("concurrency_key = 'z'");
		assertThat(claim(5).untilNext()).isLessThanOrEqualTo(Duration.ofMillis(10_500));
	}

	@Test
	void pausedQueueGivesNothingAndWaitsToBeWoken() {
		job("concurrency_key = 'a'");
		pause("source = 'operator'");
		assertThat(claim(5)).isEqualTo(SlotClaim.NOTHING);
	}

	private LimitedClaims limitedBy(QueueSettings settings) {
		OldSnapshot none = new OldSnapshot();
		none.updateDatabaseTime(NOW);
		return new LimitedClaims(this.claims, settings, new ClaimScanState(List.of("work"), none));
	}

	private void usedUpKeys(int keys) {
		jobs(keys, "concurrency_key = job_id");
		select("select workhorse.log_starts('q', array_agg(concurrency_key), 60000) from workhorse.job_run");
	}

	/** More keys than one claim skips, each with a ready job and a lingering handler. */
	private void fullKeys() {
		execute("delete from workhorse.worker");
		node(NODE, at(30));
		jobs(PostgresClaims.MAX_SKIPPED_KEYS + 1, "concurrency_key = job_id");
		execute("""
				insert into workhorse.lingering_handler (job_id, fence, worker, queue, type, concurrency_key, cause, since)
				select job_id, 0, ?, queue, type, concurrency_key, 'stopped', run_at from workhorse.job_run
				on conflict do nothing""",
				NODE);
	}

	private SlotClaim claim(int maxJobs) {
		return this.limited.claim(new ClaimRequest("q", List.of("work"), null, maxJobs, ClaimRequest.FROM_START));
	}

}
