package dev.workhorse.internal.worker.claim;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.internal.worker.claim.QueueSettings.Limits;
import dev.workhorse.internal.worker.scan.OldSnapshot;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.TestSeed;
import dev.workhorse.testsupport.TestSize;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what {@code claim-few-jobs.sql} takes and locks, and that it agrees with
 * {@code claim-within-limits.sql}.
 */
class ClaimFewJobsIntegrationTests extends AbstractPartsTests {

	private static final List<String> TYPES = List.of("work");

	private static final ClaimRequest REQUEST = new ClaimRequest("q", TYPES, null, LimitedClaimShortcuts.MAX_FEW_JOBS,
			ClaimRequest.FROM_START);

	private static final QueueSettings ORDERED = QueueSettings.DEFAULTS.inOrder();

	private static final String KEY_IS_FREE = "select workhorse.try_lock_key('q', 'a')";

	@Test
	@Tag(Kind.EXHAUSTIVE)
	void takesTheSameJobsAsTheGeneralClaim() {
		Random random = new Random(TestSeed.or(1));
		node(NODE, at(30));
		int claimed = 0;
		int left = 0;
		for (int round = 0; round < TestSize.of(60, 1_000); round++) {
			execute("delete from workhorse.job_run");
			execute("delete from workhorse.job");
			execute("delete from workhorse.lingering_handler");
			int limit = random.nextInt(4);
			QueueSettings settings = (limit == 0) ? ORDERED : perKey(limit);
			for (int i = 0; i < REQUEST.maxJobs(); i++) {
				addRandomJob(random);
			}
			List<Object> expected = runsAfterRolledBack(() -> generalClaim(settings));
			assertThat(runsAfterRolledBack(() -> claim(settings).jobs())).as("round %d", round).isEqualTo(expected);
			claimed += claim(settings).jobs().size();
			left += (int) this.database.count("job_run where state = 'ready' and queue = 'q' and type = 'work'");
		}
		assertThat(List.of(claimed, left)).as("jobs claimed and left").allMatch((jobs) -> jobs > 20);
	}

	@Test
	void queueWithMoreReadyJobsIsLeftUntouched() {
		jobs(REQUEST.maxJobs(), "concurrency_key = 'a'");
		job("type = 'unknown'");
		assertThat(seenDuring(() -> assertThat(tryClaim(perKey(1))).isEmpty(), KEY_IS_FREE).value()).isEqualTo(true);
		assertThat(this.database.count("job_run where state = 'running'")).isZero();
	}

	@Test
	void pausedQueueGivesNothing() {
		keyed("a");
		job();
		pause("source = 'operator'");
		assertThat(tryClaim(perKey(1))).isEmpty();
		assertThat(this.database.count("job_run where state = 'running'")).isZero();
	}

	@Test
	void jobWithoutAKeyHasNoLimit() {
		node(NODE, at(30));
		lingering("concurrency_key = null");
		jobs(2, "priority = 0");
		assertThat(claim(perKey(1)).jobs()).hasSize(2).noneMatch((job) -> job.limited().blocksOthers());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void keyStaysLockedUntilTheClaimCommits(boolean ordered) {
		keyed("a");
		assertThat(seenDuring(() -> claim((ordered) ? ORDERED : perKey(1)), KEY_IS_FREE).value()).isEqualTo(false);
	}

	@ParameterizedTest
	@ValueSource(strings = { "running", "state = 'scheduled', holds_key = true", "type = 'unknown'" })
	void keyWithNothingToStartIsNotLocked(String first) {
		if (first.equals("running")) {
			running("concurrency_key = 'a'");
		}
		else {
			job("concurrency_key = 'a', " + first);
		}
		keyed("a");
		assertThat(seenDuring(() -> claim(ORDERED), KEY_IS_FREE).value()).isEqualTo(true);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void lockedJobIsSkippedButNotOvertakenInAnOrderedQueue(boolean ordered) {
		keyed("a");
		UUID second = keyed("a");
		FewJobsClaim claim = whileLocked("select from workhorse.job_run order by job_id limit 1 for update",
				() -> claim((ordered) ? ORDERED : perKey(1)));
		assertThat(ids(claim.jobs())).isEqualTo((ordered) ? List.of() : List.of(second));
		assertThat(claim.skippedBusyKey()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void keyIsCountedAgainUnderItsLock(boolean ordered) throws Exception {
		keyed("a");
		FewJobsClaim claim = claimThatLocksItsKeyAfter(() -> running("concurrency_key = 'a'"),
				(ordered) ? ORDERED : perKey(1));
		assertThat(claim).isEqualTo(new FewJobsClaim(List.of(), false));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void jobThatChangesDuringTheClaimCallsForAnotherClaim(boolean ordered) throws Exception {
		UUID job = keyed("a");
		FewJobsClaim claim = claimThatLocksItsKeyAfter(() -> setRun(job, "priority = 1"),
				(ordered) ? ORDERED : perKey(1));
		assertThat(claim).isEqualTo(new FewJobsClaim(List.of(), true));
	}

	/**
	 * Commit a change after the claim has read the ready jobs, and before it locks their
	 * key. For that, the function that locks a key is made to wait.
	 */
	private FewJobsClaim claimThatLocksItsKeyAfter(Runnable change, QueueSettings settings) throws Exception {
		String original = this.database.jdbc()
			.queryForObject("select pg_get_functiondef(to_regproc('workhorse.try_lock_key'))", String.class);
		this.database.jdbc()
			.execute(original.replace("select pg_try", "select pg_advisory_xact_lock(1); select pg_try"));
		try {
			CompletableFuture<FewJobsClaim> claim = inTransaction(() -> {
				select("select pg_try_advisory_xact_lock(1)");
				CompletableFuture<FewJobsClaim> waiting = CompletableFuture.supplyAsync(() -> claim(settings));
				this.database.awaitLockWaiters(1);
				change.run();
				return waiting;
			});
			return claim.get(Polling.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
		}
		finally {
			this.database.jdbc().execute(original);
		}
	}

	private void addRandomJob(Random random) {
		String key = List.of("null", "'a'", "'a'", "'a'", "'b'").get(random.nextInt(5));
		String values = "concurrency_key = %s, priority = %d, run_at = '%s'".formatted(key, random.nextInt(3),
				at(-random.nextInt(3)));
		switch (random.nextInt(16)) {
			case 0 -> running(values);
			case 1 -> lingering("concurrency_key = " + key);
			case 2 -> job(values + ", state = 'scheduled'");
			case 3 -> job(values + ", type = 'unknown'");
			case 4 -> job(values + ", queue = 'other'");
			case 5 -> job(values + ", attempt = 1, holds_key = %s is not null".formatted(key));
			// An occurrence of a removed schedule waits for its own lingering handler. It
			// has the lowest priority, because the general claim would also leave the
			// key's jobs of a lower priority waiting.
			case 6 -> lingering("job_id = ?, schedule = 'removed'", job("concurrency_key = " + key));
			default -> job(values);
		}
	}

	/** The claimed jobs in their order, followed by all rows of {@code job_run}. */
	private List<Object> runsAfterRolledBack(Supplier<List<ClaimedJob>> claim) {
		return this.database.transaction().execute((status) -> {
			status.setRollbackOnly();
			return List.of(claim.get().stream().map((job) -> List.of(job.lease(), job.limited())).toList(),
					select("select cast(job_run as text) from workhorse.job_run order by job_id").column());
		});
	}

	private List<ClaimedJob> generalClaim(QueueSettings settings) {
		MapSqlParameterSource values = new MapSqlParameterSource();
		ClaimRequest request = new ClaimScanState(TYPES, new OldSnapshot()).narrowRequest(REQUEST, settings, values);
		return this.claims.claimWithinLimits(request, settings, RoundRobinCursor.FIRST, List.of(), values).jobs();
	}

	private FewJobsClaim claim(QueueSettings settings) {
		return tryClaim(settings).orElseThrow();
	}

	private Optional<FewJobsClaim> tryClaim(QueueSettings settings) {
		return this.claims.claimFewJobs(REQUEST, settings);
	}

	private UUID keyed(String key) {
		return job("concurrency_key = ?", key);
	}

	private static QueueSettings perKey(int running) {
		return QueueSettings.DEFAULTS.withKeyLimits(new Limits(running, null));
	}

}
