package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.sql.SqlStatement;
import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.claim.QueueSettings.Limits;
import dev.workhorse.internal.worker.claim.QueueSettings.Rate;
import dev.workhorse.internal.worker.scan.OldSnapshot;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Which statements {@link LimitedClaimShortcuts} sends for a claim.
 */
@Tag(Kind.EXHAUSTIVE)
class LimitedClaimShortcutsIntegrationTests extends AbstractPartsTests {

	private static final QueueSettings ONE_PER_KEY = QueueSettings.DEFAULTS.withKeyLimits(new Limits(1, null));

	private static final QueueSettings WITH_TOTAL = ONE_PER_KEY.withQueueLimits(new Limits(1_000, null));

	private static final String PRE_CHECK = "pre-check";

	private static final String FEW = "claim of few jobs";

	private static final String GENERAL = "general claim";

	private static final int SLOTS = 10;

	private StatementCounter counter;

	private OldSnapshot snapshot;

	private JobClaimer claimer;

	@BeforeEach
	void noOldSnapshot() {
		this.counter = StatementCounter.on(this.database.dataSource());
		this.snapshot = new OldSnapshot();
		this.snapshot.updateDatabaseTime(NOW);
	}

	@Test
	void claimAfterTheEndOfAJobOnlyChecksAnEmptyQueue() {
		start(WITH_TOTAL);
		job("queue = 'other'");
		job("state = 'scheduled'");
		running();
		this.claimer.onKeyFreed("a");
		assertThat(claim()).isEqualTo(SlotClaim.NOTHING);
		assertThat(sent()).containsExactly(PRE_CHECK);
	}

	@Test
	void endOfAJobStartsAJobOfAnotherKeyThatNoNodeWasNotifiedOf() {
		start(ONE_PER_KEY.inOrder());
		UUID unannounced = keyed("b");
		this.claimer.onKeyFreed("a");
		assertThat(ids(claim().jobs())).containsExactly(unannounced);
	}

	@Test
	void announcedJobIsClaimedWithoutAPreCheck() {
		start(WITH_TOTAL);
		UUID job = keyed("a");
		this.claimer.onJobReady();
		assertThat(ids(claim().jobs())).containsExactly(job);
		assertThat(sent()).containsExactly(GENERAL);
	}

	@Test
	void jobThatNobodyAnnouncedIsClaimedAfterThePreCheck() {
		start(WITH_TOTAL);
		UUID job = keyed("a");
		assertThat(ids(claim().jobs())).containsExactly(job);
		assertThat(sent()).containsExactly(PRE_CHECK, GENERAL);
	}

	@Test
	void jobThatWaitsForARateKeepsItsWakeUp() {
		start(QueueSettings.DEFAULTS.withQueueLimits(new Limits(null, new Rate(1, Duration.ofSeconds(20)))));
		jobs(2, "priority = 0");
		assertThat(claim().jobs()).hasSize(1);
		assertThat(claim().untilNext()).hasMillis(20_500);
	}

	@Test
	void backlogIsRarelyPreCheckedAndAnEmptyQueueAgain() {
		start(WITH_TOTAL);
		jobs(40, "concurrency_key = 'a'");
		IntStream.range(0, 40).forEach((i) -> claimAndEndOneJob());
		assertThat(sent()).filteredOn(PRE_CHECK::equals).hasSize(7);
		for (int i = 0; i < ShortcutBackOff.MAX_SUSPENDED_CLAIMS; i++) {
			keyed("a");
			this.claimer.onJobReady();
			claimAndEndOneJob();
		}
		sent();
		claim();
		assertThat(sent()).containsExactly(PRE_CHECK);
	}

	@Test
	void idleNodeWithBlockedJobsSendsOneStatementForAClaim() {
		start(ONE_PER_KEY);
		running("concurrency_key = 'a'");
		jobs(SLOTS + 1, "concurrency_key = 'a'");
		claim();
		claim();
		sent();
		IntStream.range(0, 5).forEach((i) -> claim());
		assertThat(sent()).hasSize(5).containsOnly(GENERAL);
	}

	@Test
	void noShortcutReadsTheQueueUnderAnOldSnapshot() {
		start(ONE_PER_KEY);
		this.snapshot.updateDeadIndexEntries(100_000);
		claim();
		assertThat(sent()).containsExactly(GENERAL);
	}

	@Test
	void noShortcutInterruptsAPassOverTheKeysOrTheirTracking() {
		jobs(OpenKeys.MIN_KEYS_TO_TRACK + 10, "concurrency_key = job_id");
		execute("""
				insert into workhorse.job_run (job_id, queue, type, priority, run_at, state, concurrency_key, holds_key)
				select gen_random_uuid(), 'q', 'work', 0, ?, 'scheduled', concurrency_key, true from workhorse.job_run""",
				at(9_000));
		start(QueueSettings.DEFAULTS.inOrder());
		assertThat(KeyRounds.isWithinRound(this.claimer)).isTrue();
		IntStream.range(0, 6).forEach((i) -> claim());
		assertThat(KeyRounds.isWithinRound(this.claimer)).isFalse();
		assertThat(sent()).containsOnly(GENERAL);
	}

	@ParameterizedTest
	@CsvSource({ "8, 10, true", "9, 10, false", "3, 3, true", "4, 3, false" })
	void roundRobinIsLeftOutOnlyIfFewJobsAreReadyAndAllFit(int ready, int slots, boolean few) {
		start(ONE_PER_KEY);
		jobs(ready, "concurrency_key = job_id");
		this.claimer.onJobReady();
		assertThat(this.claimer.claimForFreeSlots(slots).jobs()).hasSize(Math.min(ready, slots))
			.allMatch((job) -> job.limited().blocksOthers());
		assertThat(sent()).isEqualTo((few) ? List.of(FEW) : List.of(FEW, GENERAL));
	}

	@ParameterizedTest
	@ValueSource(strings = { "total", "rate", "rate per key" })
	void otherLimitsNeedTheGeneralClaim(String limit) {
		Rate rate = new Rate(1, MINUTE);
		start(switch (limit) {
			case "total" -> ONE_PER_KEY.withQueueLimits(new Limits(1, null));
			case "rate" -> ONE_PER_KEY.withQueueLimits(new Limits(null, rate));
			default -> ONE_PER_KEY.withKeyLimits(new Limits(2, rate));
		});
		keyed("a");
		keyed((limit.equals("rate per key")) ? "a" : "b");
		this.claimer.onJobReady();
		assertThat(claim().jobs()).hasSize(1);
		assertThat(sent()).containsExactly(GENERAL);
	}

	@Test
	void claimOfFewJobsIsRarelyTriedInABacklogAndUsedAgainAfterIt() {
		start(ONE_PER_KEY);
		jobs(28, "concurrency_key = 'a'");
		IntStream.range(0, 28).forEach((i) -> claimAndEndOneJob());
		assertThat(sent()).filteredOn(FEW::equals).hasSize(6);
		for (int i = 0; i < 6; i++) {
			keyed("a");
			this.claimer.onJobReady();
			claimAndEndOneJob();
		}
		assertThat(sent()).containsExactly(GENERAL, GENERAL, GENERAL, GENERAL, FEW, FEW);
	}

	@Test
	void roundRobinContinuesAfterAClaimOfFewJobs() {
		start(QueueSettings.DEFAULTS.withKeyLimits(new Limits(9, null)));
		keyed("a");
		keyed("b");
		assertThat(keyOfNextJob()).isEqualTo("a");
		assertThat(keyOfNextJob()).isEqualTo("b");
		assertThat(sent()).containsExactly(FEW, GENERAL, FEW);
		keyed("a");
		keyed("c");
		assertThat(keyOfNextJob()).isEqualTo("c");
	}

	@Test
	void claimOfFewJobsIsRepeatedSoonOnlyForABusyKey() {
		start(ONE_PER_KEY);
		keyed("a");
		assertThat(whileLocked("select workhorse.try_lock_key('q', 'a')", this::claim))
			.isEqualTo(new SlotClaim(List.of(), LimitedClaims.PAUSE_BETWEEN_CLAIMS));
		assertThat(claim().untilNext()).isEqualTo(SlotClaim.UNTIL_WOKEN);
		assertThat(this.database.count("job_run where state = 'running'")).isOne();
		assertThat(sent()).contains(FEW).doesNotContain(GENERAL);
	}

	@Test
	void prefetchTakesNoShortcut() {
		start(ONE_PER_KEY);
		this.claimer.prefetch(SLOTS);
		assertThat(sent()).containsExactly(GENERAL);
	}

	@Test
	void keysOfEndedJobsDoNotPileUpWhileShortcutsSucceed() {
		start(ONE_PER_KEY);
		IntStream.range(0, 100).forEach((key) -> this.claimer.onKeyFreed("key-" + key));
		claim();
		running("concurrency_key = 'a'");
		jobs(SLOTS + 1, "concurrency_key = 'a'");
		assertThat(claim().untilNext()).as("a claim with 100 freed keys would be followed by another")
			.isGreaterThan(Duration.ofSeconds(1));
	}

	/** Create a claimer, and make the claim with which its dispatcher starts. */
	private void start(QueueSettings settings) {
		PostgresClaims counted = new PostgresClaims(new SchemaJdbc(this.counter.dataSource(), "workhorse"), NODE, LEASE,
				1_000);
		this.claimer = new JobClaimer("q", settings, counted, this.handlers, this.snapshot);
		assertThat(claim().jobs()).isEmpty();
		this.counter.reset();
	}

	private UUID keyed(String key) {
		return job("concurrency_key = ?", key);
	}

	private SlotClaim claim() {
		return this.claimer.claimForFreeSlots(SLOTS);
	}

	private String keyOfNextJob() {
		this.claimer.onJobReady();
		return this.claimer.claimForFreeSlots(1).jobs().get(0).limitedConcurrencyKey();
	}

	private void claimAndEndOneJob() {
		assertThat(claim().jobs()).hasSize(1);
		execute("delete from workhorse.job_run where state = 'running'");
	}

	/** The kinds of the statements that were sent since the last call. */
	private List<String> sent() {
		List<String> kinds = new ArrayList<>();
		for (String sql : this.counter.sql()) {
			if (sql.contains("lock_jobs_in_turns")) {
				kinds.add(GENERAL);
			}
			else if (sql.contains("lock_few_jobs")) {
				kinds.add(FEW);
			}
			else {
				kinds.add((sql.startsWith(SqlStatement.ON_PRIMARY + "select true as found")) ? PRE_CHECK : sql);
			}
		}
		this.counter.reset();
		return kinds;
	}

}
