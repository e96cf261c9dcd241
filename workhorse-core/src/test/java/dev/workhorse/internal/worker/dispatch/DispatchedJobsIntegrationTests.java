package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.FrozenClock;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.internal.worker.call.BatchBudget;
import dev.workhorse.internal.worker.claim.Batch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Which jobs that wait for a thread {@link DispatchedJobs} releases.
 */
class DispatchedJobsIntegrationTests extends AbstractDispatcherTests {

	private static final Duration TOO_LONG = Duration.ofMillis(501);

	private QueueSlots slots;

	private HandlerSpeed speed;

	private QueueDispatcher dispatcher;

	private DispatchedJobs dispatched;

	@BeforeEach
	void oneSlot() {
		this.slots = slots(1);
		this.speed = new HandlerSpeed();
		this.dispatcher = dispatcher(1, this.slots);
		this.dispatched = new DispatchedJobs(this.dispatcher, this.runner, this.slots, this.speed);
	}

	@ParameterizedTest
	@CsvSource({ "false, false, false, true", "true, false, false, false", "false, true, false, false",
			"false, true, true, true" })
	void onlyAJobThatIsAheadOrSharesItsSlotGetsStaleAndNeverAProbe(boolean ahead, boolean shared, boolean probe,
			boolean runs) {
		if (shared) {
			dispatcher(1, this.slots);
		}
		Attempt attempt = dispatch((probe) ? probe() : attempt(), ahead);
		NodeClock.advance(TOO_LONG);
		runNextTask(this.slots);
		assertThat(attempt.stage().hasBegun()).isEqualTo(runs);
		assertThat(this.dispatched.inFlight()).isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void revocationStopsOnlyJobsAheadWhoseClaimWasSentBeforeIt(boolean revoked) {
		assertThat(FrozenClock.during(() -> {
			Attempt attempt = attempt();
			long sentAt = NodeClock.nanos();
			NodeClock.advance(Duration.ofNanos(1));
			if (revoked) {
				this.dispatched.revokePrefetchedJobs();
			}
			this.dispatched.add(List.of(attempt), true, sentAt);
			runNextTask(this.slots);
			return attempt.stage().hasBegun();
		})).isEqualTo(!revoked);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void jobAheadDoesNotBeginWhileResultsFillTheMemory(boolean ahead) {
		AttemptResult large = AttemptResult.succeeded(attempt(),
				"1".repeat(HeapShare.MAX_UNRECORDED_RESULT_BYTES / 200 + 1), Duration.ZERO);
		Collections.nCopies(100, large).forEach(this.recorder::record);
		Attempt attempt = dispatch(attempt(), ahead);
		runNextTask(this.slots);
		assertThat(attempt.stage().hasBegun()).isEqualTo(!ahead);
	}

	@Test
	void staleJobIsReleasedWithoutAThreadAndEndsClaimsAhead() {
		step(this.dispatcher);
		this.speed.recordHandlerDuration(1);
		this.slots.take(1);
		Attempt attempt = dispatch(attempt(), true);
		assertThat(this.dispatched.untilWaitingJobIsStale()).isPresent();
		NodeClock.advance(TOO_LONG);
		this.dispatched.releaseStalePrefetchedJobs();
		assertThat(attempt.stage().hasEnded()).isTrue();
		assertThat(this.dispatched.inFlight()).isZero();
		assertThat(isDue(this.dispatcher)).isTrue();
		assertThat(this.speed.jobsWithin(Duration.ofMillis(50), 1, 500)).isZero();
	}

	@Test
	void jobThatHasASlotIsLeftToItsThread() {
		dispatch(attempt(), false);
		assertThat(this.dispatched.untilWaitingJobIsStale()).isEmpty();
		NodeClock.advance(TOO_LONG);
		this.dispatched.releaseStalePrefetchedJobs();
		assertThat(this.dispatched.inFlight()).isOne();
	}

	@Test
	void releasedJobSaysNothingOfTheHandlersSpeed() {
		dispatch(attempt(), false).release();
		runNextTask(this.slots);
		assertThat(this.speed.jobsWithin(MINUTE, 1, 500)).isZero();
	}

	@Test
	void interruptForgetsOnlyTheJobsOfItsOwnStore() {
		DispatchedJobs other = new DispatchedJobs(dispatcher(1, this.slots), this.runner, this.slots, this.speed);
		other.add(List.of(attempt()), false, NodeClock.nanos());
		dispatch(attempt(), false);
		this.dispatched.interrupt();
		assertThat(this.dispatched.inFlight()).isZero();
		assertThat(this.slots.executor().getQueue()).hasSize(1);
	}

	@Test
	void jobThatGetsNoThreadFreesItsSlot() {
		this.slots.close();
		dispatch(attempt(), false);
		assertThat(this.slots.freeSlots()).isOne();
	}

	@Test
	void interruptReachesOnlyAThreadThatRunsAHandler() {
		AtomicBoolean interrupted = new AtomicBoolean();
		handle(work((payload, job) -> {
			this.dispatched.interrupt();
			interrupted.set(Thread.interrupted());
			return payload;
		}));
		dispatch(attempt(), false);
		runNextTask(this.slots);
		this.dispatched.interrupt();
		assertThat(Thread.interrupted()).isFalse();
		assertThat(interrupted).isTrue();
	}

	@Test
	void staleBatchIsReleasedAsAWhole() {
		handle(batchOf(2, (items) -> {
		}));
		dispatcher(1, this.slots);
		Batch batch = new Batch(attempt(), new BatchBudget(1));
		batch.tryAdd(attempt());
		this.dispatched.addBatches(List.of(batch), NodeClock.nanos());
		NodeClock.advance(TOO_LONG);
		this.dispatched.releaseStalePrefetchedJobs();
		assertThat(batch.attempts()).hasSize(2).allMatch((attempt) -> attempt.stage().hasEnded());
	}

	private Attempt dispatch(Attempt attempt, boolean ahead) {
		this.dispatched.add(List.of(attempt), ahead, NodeClock.nanos());
		return attempt;
	}

}
