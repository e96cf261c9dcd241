package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.wakeup.ScanHint;
import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.claim.QueueSettings.Limits;
import dev.workhorse.internal.worker.claim.QueueSettings.Rate;
import dev.workhorse.internal.worker.scan.OldSnapshot;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * A claim of a limited queue reads little among many blocked keys and under an old
 * snapshot, and still keeps limits, order, priorities and the round robin of keys.
 */
@Tag(Kind.EXHAUSTIVE)
class ClaimScanStateIntegrationTests extends AbstractPartsTests {

	private static final QueueSettings ONE_PER_KEY = QueueSettings.DEFAULTS.withKeyLimits(new Limits(1, null));

	private static final QueueSettings TWO_IN_ALL = QueueSettings.DEFAULTS.withQueueLimits(new Limits(2, null));

	private static final List<String> TYPES = List.of("work", "mail");

	private static final Duration PAUSE = Duration.ofMillis(5);

	/** The earliest full scan after a request, while regular ones are a minute apart. */
	private static final Duration EARLY_FULL_SCAN = Duration.ofSeconds(6);

	private static final String OLD = "run_at = '2029-12-31Z'";

	private OldSnapshot snapshot;

	private ClaimScanState shortcuts;

	private LimitedClaims limited;

	@BeforeEach
	void stopTheClock() {
		NodeClock.freeze();
		this.snapshot = new OldSnapshot();
		this.snapshot.updateDatabaseTime(NOW);
	}

	@AfterEach
	void thaw() {
		NodeClock.thaw();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void newJobIsFoundAtAnyPriorityAndAnOldOneByFullScan(boolean ordered) {
		underAnOldSnapshot((ordered) ? QueueSettings.DEFAULTS.inOrder() : ONE_PER_KEY);
		UUID old = job("concurrency_key = 'a', " + OLD);
		UUID low = job("concurrency_key = 'b', priority = -3");
		UUID usual = job("concurrency_key = 'c'");
		UUID high = job("concurrency_key = 'd', priority = 3");
		assertThat(oneByOne(4)).containsExactly(high, usual, low);
		pass(MINUTE);
		assertThat(claimed(5)).containsExactly(old);
	}

	@ParameterizedTest
	@ValueSource(strings = { "concurrency_key = 'a'", "concurrency_key = null" })
	void jobOfAKnownAgeIsFoundAtOnceAndAnyOtherByAnEarlyFullScan(String key) {
		underAnOldSnapshot(QueueSettings.DEFAULTS.withKeyLimits(new Limits(2, null)));
		UUID late = job(key + ", run_at = ?", at(-5));
		UUID old = job(key + ", " + OLD);
		execute("update workhorse.job_run set concurrency_key = concurrency_key || job_id");
		assertThat(claimed(5)).isEmpty();
		this.shortcuts.applyScanHint(ScanHint.ofNewJobs(Duration.ofSeconds(5)));
		assertThat(claimed(5)).containsExactly(late);
		this.shortcuts.applyScanHint(ScanHint.WHOLE_QUEUE);
		assertThat(claim(5).untilNext()).isBetween(EARLY_FULL_SCAN.minusMillis(1), EARLY_FULL_SCAN);
		pass(EARLY_FULL_SCAN);
		assertThat(claimed(5)).containsExactly(old);
	}

	@Test
	void promotedJobIsFoundAtOnce() {
		underAnOldSnapshot(ONE_PER_KEY);
		List<UUID> jobs = List.of(job("concurrency_key = 'a', run_at = ?", at(-900)), job("run_at = ?", at(-900)));
		this.shortcuts.onPromoted(at(-900));
		assertThat(claimed(5)).containsExactlyElementsOf(jobs);
	}

	@Test
	void openKeysAreServedRoundRobinUntilTheirBacklogIsDone() {
		Stream.of("a", "a", "a", "b", "b", "c").forEach((key) -> job("concurrency_key = ?, " + OLD, key));
		this.snapshot.updateDeadIndexEntries(100_000_000);
		limit(QueueSettings.DEFAULTS.withKeyLimits(new Limits(9, null)));
		List<String> keys = new ArrayList<>();
		for (int i = 0; i < 6; i++) {
			claim(1).jobs().forEach((job) -> keys.add(job.limitedConcurrencyKey()));
		}
		assertThat(keys).containsExactly("a", "b", "c", "a", "b", "a");
	}

	@Test
	void newJobDoesNotOvertakeAnOldOneOfItsOrderedKey() {
		underAnOldSnapshot(QueueSettings.DEFAULTS.inOrder());
		UUID old = job("concurrency_key = 'a', " + OLD);
		job("concurrency_key = 'a'");
		assertThat(claimed(5)).containsExactly(old);
	}

	@ParameterizedTest
	@ValueSource(strings = { "at once", "after a pause", "after a claim of another type", "after a failed claim" })
	void oldJobOfAFreedKeyStarts(String when) {
		UUID first = running("concurrency_key = 'a'").jobId();
		UUID next = job("concurrency_key = 'a', " + OLD);
		underAnOldSnapshot(ONE_PER_KEY);
		execute("delete from workhorse.job_run where job_id = ?", first);
		this.limited.onKeyFreed("a");
		switch (when) {
			case "after a pause" -> {
				pause("source = 'operator'");
				claim(5);
				execute("delete from workhorse.queue_control");
			}
			case "after a claim of another type" -> this.limited.claim(request(List.of("mail"), 5));
			case "after a failed claim" ->
				assertThatException().isThrownBy(() -> this.limited.claim(request(List.of("\0"), 5)));
		}
		assertThat(claimed(5)).containsExactly(next);
	}

	@Test
	void keyThatAJobHasLeftOnAnotherNodeGoesOnAtOnce() {
		underAnOldSnapshot(ONE_PER_KEY);
		UUID ended = finished("succeeded");
		setJob(ended, "concurrency_key = 'a'");
		UUID next = job("concurrency_key = 'a', " + OLD);
		this.shortcuts.applyScanHint(ScanHint.afterJobEnded(ended).mergeWith(ScanHint.afterJobEnded(newId())));
		pause("source = 'operator'");
		claim(5);
		execute("delete from workhorse.queue_control");
		assertThat(claimed(5)).containsExactly(next);
	}

	@Test
	void predecessorsThatPileUpAreReplacedByAFullScan() {
		underAnOldSnapshot(ONE_PER_KEY);
		IntStream.range(0, 201).forEach((i) -> this.shortcuts.applyScanHint(ScanHint.afterJobEnded(newId())));
		assertThat(claim(5).untilNext()).isLessThanOrEqualTo(EARLY_FULL_SCAN);
	}

	@Test
	void moreFreedKeysThanOneClaimTakesAreAllTried() {
		underAnOldSnapshot(ONE_PER_KEY);
		IntStream.range(0, 150).forEach((key) -> this.limited.onKeyFreed("key-" + key));
		assertThat(claim(5).untilNext()).isEqualTo(PAUSE);
		assertThat(claim(5).untilNext()).isGreaterThan(EARLY_FULL_SCAN);
	}

	@Test
	void floodOfNewJobsForAFullKeyHidesNoOtherKey() {
		running("concurrency_key = 'full'");
		underAnOldSnapshot(ONE_PER_KEY);
		UUID hidden = job("concurrency_key = 'a'");
		jobs(500, "concurrency_key = 'full', run_at = run_at + interval '1 ms'");
		pass(EARLY_FULL_SCAN);
		assertThat(claim(5)).isEqualTo(new SlotClaim(List.of(), PAUSE));
		assertThat(claimed(5)).containsExactly(hidden);
	}

	@Test
	void openKeyThatIsBusyIsTriedAgainSoon() {
		underAnOldSnapshot(ONE_PER_KEY);
		UUID job = job("concurrency_key = 'a', " + OLD);
		this.limited.onKeyFreed("a");
		assertThat(whileLocked("select workhorse.try_lock_key('q', 'a')", () -> claim(5)))
			.isEqualTo(new SlotClaim(List.of(), PAUSE));
		assertThat(claimed(5)).containsExactly(job);
	}

	@Test
	void withManyOpenKeysItVisitsAllUntilOneClaimHasLeftNone() {
		underAnOldSnapshot(ONE_PER_KEY);
		jobs(OpenKeys.MAX_TRACKED_KEYS + 1, "concurrency_key = job_id");
		assertThat(claimed(1)).hasSize(1);
		job("concurrency_key = 'y', " + OLD);
		assertThat(claimed(100)).hasSize(OpenKeys.MAX_TRACKED_KEYS + 1);
		job("concurrency_key = 'z', " + OLD);
		UUID recent = job("concurrency_key = 'zz'");
		assertThat(claimed(5)).containsExactly(recent);
	}

	@ParameterizedTest
	@ValueSource(strings = { "busy key", "claim ahead", "other type" })
	void claimThatHasLeftAJobDoesNotEndTheVisits(String reason) {
		underAnOldSnapshot(ONE_PER_KEY);
		jobs(OpenKeys.MAX_TRACKED_KEYS + 1, "concurrency_key = job_id");
		claimed(1);
		execute("delete from workhorse.job_run");
		UUID left = job("concurrency_key = 'a', crashes = 1, " + OLD);
		switch (reason) {
			case "busy key" -> whileLocked("select workhorse.try_lock_key('q', 'a')", () -> claim(5));
			case "claim ahead" -> this.limited.claim(new ClaimRequest("q", TYPES, TYPES, 5, ClaimRequest.FROM_START));
			case "other type" -> this.limited.claim(request(List.of("mail"), 5));
		}
		assertThat(claimed(5)).containsExactly(left);
	}

	@Test
	void keyStartsWhenItsRateAllows() {
		underAnOldSnapshot(QueueSettings.DEFAULTS.withKeyLimits(new Limits(null, new Rate(1, Duration.ofSeconds(20)))));
		job("concurrency_key = 'a'");
		UUID second = job("concurrency_key = 'a'");
		assertThat(claimed(5)).hasSize(1);
		pass(Duration.ofSeconds(15));
		assertThat(claim(5).untilNext()).hasMillis(5_500);
		pass(Duration.ofSeconds(3));
		claim(5);
		pass(Duration.ofMillis(2_500));
		assertThat(claimed(5)).containsExactly(second);
	}

	@Test
	void startThatBlocksNoJobCausesNoClaimWhenItExpires() {
		underAnOldSnapshot(QueueSettings.DEFAULTS.withKeyLimits(new Limits(null, new Rate(9, Duration.ofSeconds(20)))));
		job("concurrency_key = 'a'");
		claim(5);
		assertThat(claim(5).untilNext()).isGreaterThan(Duration.ofSeconds(50));
	}

	@Test
	void jobsWithoutAKeyAreAllClaimedAmongThoseWithOne() {
		this.snapshot.updateDeadIndexEntries(100_000_000);
		limit(ONE_PER_KEY);
		jobs(20, OLD);
		jobs(20, "concurrency_key = job_id, " + OLD);
		assertThat(IntStream.range(0, 10).map((i) -> claimed(4).size()).sum()).isEqualTo(40);
	}

	@Test
	void totalLimitCountsOldJobsAndThoseThatOthersHaveClaimedSince() {
		UUID old = running("started_at = ?", at(-9_000)).jobId();
		underAnOldSnapshot(TWO_IN_ALL);
		UUID others = running("started_at = ?", NOW).jobId();
		jobs(5, "priority = 0");
		pass(Duration.ofSeconds(30));
		assertThat(claimed(5)).isEmpty();
		execute("delete from workhorse.job_run where job_id = ?", old);
		assertThat(claimed(5)).hasSize(1);
		execute("delete from workhorse.job_run where job_id = ?", others);
		assertThat(claimed(5)).hasSize(1);
		assertThat(claimed(5)).isEmpty();
	}

	@Test
	void claimAheadWithoutAnyCapacityForgetsNoRunningJob() {
		running();
		underAnOldSnapshot(QueueSettings.DEFAULTS.withQueueLimits(new Limits(1, null)));
		job();
		this.limited.claim(new ClaimRequest("q", TYPES, TYPES, 5, ClaimRequest.FROM_START));
		assertThat(claimed(5)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(ints = { -3_600, 3_600 })
	void totalLimitHoldsWhenTheClockIsSet(int seconds) {
		running("started_at = ?", NOW);
		underAnOldSnapshot(TWO_IN_ALL);
		this.database.clock().advance(Duration.ofSeconds(seconds));
		running("started_at = ?", at(seconds));
		NodeClock.advance(Duration.ofSeconds(20));
		this.database.clock().advance(Duration.ofSeconds(20));
		job();
		assertThat(claimed(5)).isEmpty();
	}

	@Test
	void oldJobThatTheTotalLimitBlockedKeepsItsPosition() {
		running();
		running();
		UUID blocked = job(OLD);
		underAnOldSnapshot(TWO_IN_ALL);
		execute("delete from workhorse.job_run where state = 'running'");
		job();
		assertThat(claimed(1)).containsExactly(blocked);
	}

	@Test
	void amongManyBlockedKeysNewAndFreedOnesStartWithTheNextClaim() {
		amongBlockedKeys(ConcurrencyKeyScanCursor.KEYS_PER_SLICE + 100);
		UUID recent = job("concurrency_key = 'z', run_at = workhorse.clock()");
		UUID freed = job("concurrency_key = 'y', " + OLD);
		UUID unnoticed = job("concurrency_key = 'x', " + OLD);
		this.limited.onKeyFreed("y");
		assertThat(claimed(5)).containsExactly(freed, recent);
		List<UUID> later = new ArrayList<>();
		for (int slice = 0; slice < 2; slice++) {
			pass(Duration.ofSeconds(1));
			SlotClaim claim = claim(5);
			assertThat(claim.untilNext()).isBetween(Duration.ofSeconds(1), Duration.ofMillis(1_100));
			later.addAll(ids(claim.jobs()));
		}
		assertThat(later).containsExactly(unnoticed);
	}

	@Test
	void hintOfAnyAgeCausesAQuickKeyScanThatAlsoReadsTheKeysBehindTheLastSlice() {
		amongBlockedKeys(ConcurrencyKeyScanCursor.KEYS_PER_SLICE + 100);
		pass(Duration.ofSeconds(1));
		claim(5);
		UUID behind = job("concurrency_key = '0', " + OLD);
		this.shortcuts.applyScanHint(ScanHint.WHOLE_QUEUE);
		List<UUID> found = new ArrayList<>();
		assertThat(settle(found)).isLessThan(Duration.ofMillis(600));
		assertThat(found).containsExactly(behind);
	}

	@Test
	void onceFewKeysAreLeftItVisitsAllAgain() {
		amongBlockedKeys(OpenKeys.MIN_KEYS_TO_TRACK + 30);
		execute("delete from workhorse.job_run");
		pass(Duration.ofSeconds(1));
		claim(5);
		UUID old = job("concurrency_key = 'a', " + OLD);
		assertThat(claimed(5)).containsExactly(old);
	}

	@Test
	void keyThatOpensBehindTheRoundRobinCursorGetsAnotherRound() {
		limit(QueueSettings.DEFAULTS.inOrder());
		blockKeys(OpenKeys.MIN_KEYS_TO_TRACK + 30);
		IntStream.range(0, 3).forEach((i) -> claim(5));
		UUID behind = job("concurrency_key = '0', " + OLD);
		List<UUID> found = new ArrayList<>();
		settle(found);
		assertThat(found).containsExactly(behind);
	}

	private void underAnOldSnapshot(QueueSettings settings) {
		this.snapshot.updateDeadIndexEntries(100_000_000);
		limit(settings);
		assertThat(claimed(5)).isEmpty();
		assertThat(claimed(5)).isEmpty();
	}

	private void amongBlockedKeys(int keys) {
		limit(QueueSettings.DEFAULTS.inOrder());
		blockKeys(keys);
		settle(new ArrayList<>());
	}

	/** Ordered keys whose ready job waits behind a retry. */
	private void blockKeys(int keys) {
		jobs(keys, "concurrency_key = 'key-' || job_id, " + OLD);
		execute("""
				insert into workhorse.job_run (job_id, queue, type, priority, run_at, state, concurrency_key, holds_key)
				select gen_random_uuid(), 'q', 'work', 0, ?, 'scheduled', concurrency_key, true from workhorse.job_run""",
				at(9_000));
	}

	/** Claim as a dispatcher would, until it rests, and return how long that took. */
	private Duration settle(List<UUID> found) {
		Duration total = Duration.ZERO;
		for (int claims = 0; claims < 20; claims++) {
			SlotClaim claim = claim(5);
			found.addAll(ids(claim.jobs()));
			if (claim.untilNext().toMillis() > 500) {
				return total;
			}
			pass(claim.untilNext());
			total = total.plus(claim.untilNext());
		}
		throw new AssertionError("It never rests");
	}

	private void limit(QueueSettings settings) {
		this.shortcuts = new ClaimScanState(TYPES, this.snapshot);
		this.limited = new LimitedClaims(this.claims, settings, this.shortcuts);
	}

	private void pass(Duration time) {
		NodeClock.advance(time);
		this.database.clock().advance(time);
	}

	private List<UUID> oneByOne(int claims) {
		return IntStream.range(0, claims).mapToObj((i) -> claimed(1)).flatMap(List::stream).toList();
	}

	private List<UUID> claimed(int maxJobs) {
		return ids(claim(maxJobs).jobs());
	}

	private SlotClaim claim(int maxJobs) {
		return this.limited.claim(request(TYPES, maxJobs));
	}

	private static ClaimRequest request(List<String> types, int maxJobs) {
		return new ClaimRequest("q", types, null, maxJobs, ClaimRequest.FROM_START);
	}

}
