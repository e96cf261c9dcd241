package dev.workhorse.internal.worker.claim;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.internal.worker.claim.QueueSettings.Limits;
import dev.workhorse.internal.worker.claim.QueueSettings.Rate;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which job {@link Probes} claims, and which limits it keeps.
 */
@Tag(Kind.EXHAUSTIVE)
class ProbesIntegrationTests extends AbstractPartsTests {

	private static final QueueSettings PER_KEY = QueueSettings.DEFAULTS.withKeyLimits(new Limits(1, null));

	private static final QueueSettings ORDERED = QueueSettings.DEFAULTS.inOrder();

	private Probes probes;

	@BeforeEach
	void open() {
		pause("until = ?, probe_at = ?", NOW, NOW);
		limit(QueueSettings.DEFAULTS);
	}

	@Test
	void probesBeginWithTheNextInLineAndAlternateBetweenTheNewestAndOtherAges() {
		List<UUID> jobs = IntStream.range(0, 101).mapToObj((i) -> job("run_at = ?", at(i - 200))).toList();
		assertThat(Stream.generate(this::failProbe).limit(7).map(jobs::indexOf)).containsExactly(0, 100, 50, 99, 12, 98,
				72);
	}

	@Test
	void firstProbeHasTheHighestPriority() {
		job("run_at = ?", at(-9));
		UUID urgent = job("priority = 1, fence = 1");
		assertThat(failProbe()).isEqualTo(urgent);
	}

	@ParameterizedTest
	@ValueSource(strings = { "type = 'other'", "priority = -1", "concurrency_key = 'a'" })
	void jobThatIsUnlikeTheEarlierProbesGoesBeforeARarerOneEvenIfItHasFailed(String difference) {
		setProbeCount(2, job(), job());
		job();
		List<UUID> unlike = Stream.generate(() -> job("fence = 1, " + difference)).limit(5).toList();
		assertThat(failProbe()).isIn(unlike);
	}

	@Test
	void rarestKindGoesFirstAmongThoseThatHaveNotProbed() {
		setProbeCount(2, job());
		UUID rare = job("concurrency_key = 'a'");
		jobs(5, "concurrency_key = 'b'");
		assertThat(failProbe()).isEqualTo(rare);
	}

	@ParameterizedTest
	@CsvSource({ "1, fence = 0", "2, fence = 0", "1, suspended = true", "1, ahead = true" })
	void jobThatHasNotFailedGoesFirst(int probes, String assignment) {
		setProbeCount(probes);
		UUID sound = job("run_at = ?, fence = 1", at(-9));
		setRun(sound, assignment);
		jobs(4, "fence = 1");
		assertThat(failProbe()).isEqualTo(sound);
	}

	@Test
	void probesBeginAgainOnceEveryJobHasProbed() {
		UUID first = job();
		UUID second = job();
		assertThat(Stream.generate(this::failProbe).limit(5)).containsExactly(first, second, first, second, first);
		assertThat(select("select probed from workhorse.queue_control").value()).isEqualTo(List.of(first, second));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void jobsThatNoClaimMayTakeDoNotProbe(boolean ordered) {
		limit((ordered) ? ORDERED : QueueSettings.DEFAULTS);
		node(NODE, at(30));
		lingering("key_hash = sha256('key')");
		setJob(job("concurrency_key = 'a'"), "key_hash = sha256('key'), key_exclusive = true");
		job("concurrency_key = 'b', queue = 'elsewhere'");
		job("concurrency_key = 'c', type = 'unknown'");
		job("concurrency_key = 'd', state = 'scheduled'");
		if (ordered) {
			Stream.of("a", "c", "d").forEach((key) -> job("concurrency_key = ?", key));
		}
		UUID free = job("concurrency_key = 'e', priority = -1");
		assertThat(failProbe()).isEqualTo(free);
	}

	@Test
	void lockedJobIsSkipped() {
		UUID locked = job();
		UUID next = job();
		assertThat(whileLocked("select from workhorse.job_run where job_id = '%s' for update".formatted(locked),
				this::failProbe))
			.isEqualTo(next);
	}

	@Test
	void probeKeepsTheLimitOfItsQueue() {
		limit(QueueSettings.DEFAULTS.withQueueLimits(new Limits(1, null)));
		running();
		job();
		assertThat(claim()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void probeKeepsAndUsesUpARate(boolean perKey) {
		Limits rate = new Limits(null, new Rate(1, Duration.ofHours(1)));
		limit((perKey) ? QueueSettings.DEFAULTS.withKeyLimits(rate) : QueueSettings.DEFAULTS.withQueueLimits(rate));
		UUID first = job("concurrency_key = 'a'");
		job("concurrency_key = 'a'");
		assertThat(failProbe()).isEqualTo(first);
		assertThat(claim()).isEmpty();
	}

	@Test
	void probeSkipsAFullKeyAndMayTakeAnyJobOfAnother() {
		limit(PER_KEY);
		setProbeCount(1);
		job("concurrency_key = 'a'");
		UUID second = job("concurrency_key = 'a'");
		running("concurrency_key = 'b'");
		job("concurrency_key = 'b'");
		ClaimedJob probe = claim().orElseThrow();
		assertThat(probe.lease().jobId()).isEqualTo(second);
		assertThat(probe.limitedConcurrencyKey()).isEqualTo("a");
	}

	@Test
	void probeOfAnOrderedKeyIsItsFirstJobAndOwnsTheKey() {
		limit(ORDERED);
		setProbeCount(1);
		UUID first = job("concurrency_key = 'a'");
		job("concurrency_key = 'a'");
		assertThat(List.of(failProbe(), failProbe())).containsOnly(first);
		assertThat(run(first, "holds_key")).containsExactly(true);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void probeLeavesAKeyToTheClaimThatHasLockedIt(boolean ordered) {
		limit((ordered) ? ORDERED : PER_KEY);
		job("concurrency_key = 'a'");
		assertThat(whileLocked("select workhorse.try_lock_key('q', 'a')", this::claim)).isEmpty();
	}

	@Test
	void keyInTheMiddleOfALargeBacklogProbes() {
		jobs(Probes.MAX_CANDIDATE_JOBS + 1, "concurrency_key = 'a', run_at = run_at - interval '2 seconds'");
		UUID other = job("concurrency_key = 'b', run_at = ?", at(-1));
		jobs(Probes.MAX_CANDIDATE_JOBS + 1, "concurrency_key = 'a'");
		assertThat(Stream.generate(this::failProbe).limit(3)).endsWith(other);
	}

	@Test
	void walkContinuesUntilItFindsTheOnlyKeyThatCanRun() {
		limit(ORDERED);
		String key = "concurrency_key = 'a' || get_byte(uuid_send(job_id), 0)";
		jobs(2 * Probes.MAX_CANDIDATE_JOBS, key + ", run_at = run_at - interval '2 seconds'");
		jobs(Probes.MAX_CANDIDATE_JOBS + 100, key);
		execute("update workhorse.job_run set state = 'scheduled' where job_id in"
				+ " (select distinct on (concurrency_key) job_id from workhorse.job_run"
				+ " order by concurrency_key, run_at, job_id)");
		UUID free = job("concurrency_key = 'b', run_at = ?", at(-1));
		assertThat(claim()).isEmpty();
		assertThat(failProbe()).isEqualTo(free);
	}

	@Tag(Kind.COST)
	@ParameterizedTest
	@CsvSource({ "null, false", "'''a''', false", "job_id, true" })
	void workDoesNotGrowWithTheBacklog(String key, boolean ordered) {
		limit((ordered) ? ORDERED : PER_KEY);
		jobs(2_500, "concurrency_key = " + key);
		long small = rowsOfAProbe();
		jobs(7_500, "concurrency_key = " + key);
		long large = rowsOfAProbe();
		System.out.printf("Rows that a probe reads: %d, and %d at four times the backlog%n", small, large);
		assertThat(large).isPositive().isLessThan(small * 3 / 2);
	}

	private long rowsOfAProbe() {
		execute("vacuum analyze workhorse.job_run");
		String read = "select cast(sum(pg_stat_get_xact_tuples_returned(oid)) as bigint) from pg_class"
				+ " where relnamespace = to_regnamespace('workhorse')";
		return inTransaction(() -> {
			execute("set local enable_seqscan = off; set local enable_bitmapscan = off;"
					+ " set local plan_cache_mode = force_generic_plan");
			long before = this.database.jdbc().queryForObject(read, Long.class);
			failProbe();
			return this.database.jdbc().queryForObject(read, Long.class) - before;
		});
	}

	private void limit(QueueSettings settings) {
		this.probes = new Probes(this.claims, "q", List.of("work", "other"), settings);
	}

	private void setProbeCount(int probes, UUID... probed) {
		execute("update workhorse.queue_control set probes = ?, probed = ?", probes, List.of(probed));
	}

	private Optional<ClaimedJob> claim() {
		return this.probes.claim(this.pauses.breaker("q"));
	}

	/** Put the probe back as a postponement does, and make the next one due. */
	private UUID failProbe() {
		UUID job = claim().orElseThrow().lease().jobId();
		setRun(job, "state = 'ready', attempt = 0, run_at = ?, worker = null, started_at = null, lease_until = null",
				NOW);
		execute("update workhorse.queue_control set probe_at = ?", NOW);
		return job;
	}

}
