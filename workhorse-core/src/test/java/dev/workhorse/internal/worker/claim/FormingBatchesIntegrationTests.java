package dev.workhorse.internal.worker.claim;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.job.BatchScan;
import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.call.BatchBudget;
import dev.workhorse.internal.worker.claim.BatchLinger.Claimable;
import dev.workhorse.internal.worker.claim.QueueSettings.Limits;
import dev.workhorse.internal.worker.scan.OldSnapshot;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Which jobs join a batch, and how long their batch linger lasts.
 */
class FormingBatchesIntegrationTests extends AbstractPartsTests {

	@BeforeEach
	void batchesOfEight() {
		handle(batchOf(8, (items) -> {
		}).linger(MINUTE));
	}

	@ParameterizedTest
	@CsvSource({ "1, 5, 0, 8", "2, 5, 0, 4", "3, 5, 0, 2", "5, 9, 0, 1", "33, 99, 0, 1", "2, 2, 0, 1", "1, 1, 0, 8",
			"1, 5, 1, 1" })
	void batchHalvesWithEachRetryAndALastAttemptOrACrashRunsAlone(int attempt, int maxAttempts, int crashes, int size) {
		assertThat(Batch.maxBatchSizeFor(this.handlers.get("work"), attempt, maxAttempts, crashes)).isEqualTo(size);
	}

	@Test
	void jobJoinsOnlyABatchOfItsTypeThatIsSmallEnoughForIt() {
		handle(HandlerDefinition.ofBatch("mail", Integer.class, 8, (items) -> {
		}));
		Batch batch = new Batch(attempt(), new BatchBudget(1));
		assertThat(batch.tryAdd(attempt(job("type = 'mail'")))).isFalse();
		assertThat(batch.tryAdd(attempt(job("crashes = 1")))).isFalse();
		assertThat(batch.freeCapacity()).isEqualTo(7);
		assertThat(batch.tryAdd(attempt(job("attempt = 1")))).isTrue();
		assertThat(batch.freeCapacity()).isEqualTo(2);
	}

	@Test
	void batchIsNoLargerThanWhatFittedLastTime() {
		BatchClaims batches = batches(QueueSettings.DEFAULTS.withConcurrency(10_000));
		Attempt first = attempt();
		BatchBudget budget = batches.newBatch(first).budget();
		UUID large = job();
		setJob(large, "payload = to_jsonb(repeat('a', ?))", budget.maxPayloadBytes());
		this.runner.batches().run(List.of(attempt(large)), budget);
		assertThat(batches.newBatch(first).freeCapacity()).isZero();
	}

	@Test
	void batchIsFilledUpToTheFirstJobThatCannotJoin() {
		Attempt first = attempt();
		job();
		UUID last = job("attempt = 4");
		job();
		assertThat(sizes(batches(QueueSettings.DEFAULTS), List.of(first), 2)).containsExactly(2);
		assertThat(run(last, "state")).containsExactly("ready");
	}

	@Test
	void lastAttemptIsNotClaimedForABatch() {
		Attempt first = attempt();
		UUID last = job("attempt = 1");
		setJob(last, "options = '{\"maxAttempts\": \"2\"}'");
		assertThat(sizes(batches(QueueSettings.DEFAULTS), List.of(first), 2)).containsExactly(1);
	}

	@Test
	void orderOfCandidatesSaysNothingWhereKeysAreServedRoundRobin() {
		Attempt first = attempt(job("concurrency_key = 'a'"));
		job("concurrency_key = 'a', crashes = 1");
		job("concurrency_key = 'b'");
		assertThat(sizes(batches(QueueSettings.DEFAULTS.inOrder()), List.of(first), 1)).containsExactly(2);
	}

	@Test
	void jobThatFitsNoBatchAndHasNoSlotIsReleased() {
		Attempt first = attempt();
		Attempt alone = attempt(job("crashes = 1"));
		assertThat(sizes(batches(QueueSettings.DEFAULTS), List.of(first, alone), 1)).containsExactly(1);
		assertThat(alone.stage().hasEnded()).isTrue();
	}

	@Test
	void batchThatCannotBeFilledRunsAsItIs() {
		Attempt first = attempt();
		job();
		List<Integer> sizes = this.database.transaction().execute((status) -> {
			status.setRollbackOnly();
			execute("set transaction read only");
			return sizes(batches(QueueSettings.DEFAULTS), List.of(first), 1);
		});
		assertThat(sizes).containsExactly(1);
	}

	@Test
	void manualRunReturnsAnAttemptThatFailedRatherThanOneThatWasPostponed() {
		handle(batchOf(8, (items) -> {
			items.get(0).fail(RetryLaterException.withoutAttempt("429", MINUTE));
			items.get(1).fail(new IOException());
		}));
		Attempt first = attempt();
		UUID failing = job();
		assertThat(batches(QueueSettings.DEFAULTS).runManually(first, false, this.runner).jobId()).isEqualTo(failing);
	}

	@Test
	void batchLingerLastsUntilItsOldestJobHasWaitedLongEnough() {
		assertThat(claimable()).isEqualTo(new Claimable(Set.of(), Integer.MAX_VALUE, SlotClaim.UNTIL_WOKEN));
		job("run_at = ?", at(-50));
		job("run_at = ?, priority = -1", at(-10));
		assertThat(claimable()).isEqualTo(new Claimable(Set.of(), Integer.MAX_VALUE, Duration.ofSeconds(10)));
		this.database.clock().advance(Duration.ofSeconds(10));
		assertThat(claimable()).isEqualTo(new Claimable(Set.of("work"), 8, SlotClaim.UNTIL_WOKEN));
	}

	@Test
	void typeWithoutJobsSetsNoTime() {
		handle(batchOf(8, (items) -> {
		}).linger(Duration.ofSeconds(5)));
		assertThat(claimable().untilNext()).isEqualTo(SlotClaim.UNTIL_WOKEN);
	}

	@Test
	void fullBatchSkipsTheBatchLingerAndItsClaimLeavesTheNextOneAlone() {
		jobs(9, "priority = 0");
		SlotClaim claim = new JobClaimer("q", QueueSettings.DEFAULTS, this.claims, this.handlers, new OldSnapshot())
			.claimForFreeSlots(10);
		assertThat(claim.jobs()).hasSize(8);
		assertThat(claim.untilNext()).isZero();
	}

	@Test
	void batchLingerIsSkippedBehindALongBacklog() {
		handle(HandlerDefinition.of("mail", Integer.class, (payload, job) -> payload));
		jobs(BatchScan.MAX_CANDIDATES, "type = 'mail'");
		assertThat(claimable().types()).containsExactlyInAnyOrder("work", "mail");
	}

	@Test
	void batchLingerNeverLengthensTheWaitAfterAClaim() {
		Claimable claimable = new Claimable(Set.of(), 8, Duration.ofSeconds(10));
		assertThat(claimable.adjust(SlotClaim.NOTHING).untilNext()).hasSeconds(10);
		assertThat(claimable.adjust(new SlotClaim(List.of(), Duration.ofSeconds(1))).untilNext()).hasSeconds(1);
	}

	@Test
	void newerAttemptReplacesOneThatLostItsLease() {
		Attempt earlier = attempt();
		setRun(earlier.jobId(), "state = 'ready', worker = null");
		Attempt newer = attempt(earlier.jobId());
		assertThat(batches(QueueSettings.DEFAULTS).formBatches(List.of(earlier, newer), 1, this.runner))
			.flatExtracting(Batch::attempts)
			.containsExactly(newer);
		assertThat(earlier.stage().hasEnded()).isTrue();
	}

	@Test
	void batchIsFilledWithinTheLimitsOfItsQueue() {
		Attempt first = attempt();
		jobs(5, "priority = 0");
		assertThat(sizes(batches(QueueSettings.DEFAULTS.withQueueLimits(new Limits(3, null))), List.of(first), 1))
			.containsExactly(3);
	}

	@Test
	void manualRunOfOneJobAddsNoOthers() {
		Attempt first = attempt();
		UUID other = job();
		assertThat(batches(QueueSettings.DEFAULTS).runManually(first, true, this.runner)).isSameAs(first);
		assertThat(run(other, "state")).containsExactly("ready");
	}

	@Test
	void waitIsForTheTypeThatIsDueFirst() {
		handle(HandlerDefinition.ofBatch("mail", Integer.class, 8, (items) -> {
		}).linger(MINUTE));
		job("run_at = ?", at(-50));
		job("type = 'mail'");
		assertThat(claimable().untilNext()).hasSeconds(10);
	}

	@Test
	void handlerWithoutBatchLingerLeavesClaimsUnbounded() {
		handle(batchOf(8, (items) -> {
		}));
		assertThat(claimable().maxJobs()).isEqualTo(Integer.MAX_VALUE);
	}

	private Claimable claimable() {
		return new BatchLinger(this.jdbc, "q", this.handlers).findClaimableTypes();
	}

	private BatchClaims batches(QueueSettings settings) {
		return new BatchClaims("q", settings, this.claims, this.handlers.keySet());
	}

	private List<Integer> sizes(BatchClaims batches, List<Attempt> claimed, int slots) {
		return batches.formBatches(claimed, slots, this.runner)
			.stream()
			.map((batch) -> batch.attempts().size())
			.toList();
	}

}
