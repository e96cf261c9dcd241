package dev.workhorse.internal.accept;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.CoreDatabase;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Throttle;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeOutcome;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.internal.operations.AbstractStoreTests;
import dev.workhorse.internal.worker.Logs;
import dev.workhorse.operations.JobState;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How a request for a held key treats a job that has begun, was recovered or was erased.
 */
@Tag(Kind.EXHAUSTIVE)
class TakenKeyDecisionsIntegrationTests extends AbstractStoreTests {

	private static final EnqueueOptions DEBOUNCED = EnqueueOptions
		.debounce(Debounce.reset("k", HOUR).withoutFollowUp());

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.frozenAt(START);

	TakenKeyDecisionsIntegrationTests() {
		super(database);
	}

	@Test
	void latestRequestSupersedesAJobThatWasPostponed() {
		UUID postponed = invoke("busy", InvokeOptions.latest("k"));
		runDue();
		assertThat(invoke("busy", InvokeOptions.latest("k"))).isNotEqualTo(postponed);
		assertThat(state(postponed)).isEqualTo(JobState.FAILED);
	}

	@Test
	void latestRequestSupersedesAJobWhoseReleasedAttemptHasStoredAStep() {
		handle("steps", (text, job) -> call(job.checkpoint("first", String.class, () -> text)));
		UUID released = invoke("steps", InvokeOptions.latest("k").maxAttempts(2));
		runDue();
		database.jdbc().update("update workhorse.job_run set attempt = 0");
		assertThat(invoke("steps", InvokeOptions.latest("k"))).isNotEqualTo(released);
	}

	@Test
	void latestRequestSupersedesARetriedJob() {
		UUID retried = invoke("call", InvokeOptions.latest("k"));
		runDue();
		Recovery.RETRY.one(this.jobs, retried);
		assertThat(invoke("call", InvokeOptions.latest("k"))).isNotEqualTo(retried);
	}

	@Test
	void latestRequestFollowsAJobThatWasWokenFromItsSleep() {
		UUID woken = invoke("nap", InvokeOptions.latest("k"));
		runDue();
		this.jobs.runNow(woken, ADA);
		assertThat(state(invoke("nap", InvokeOptions.latest("k")))).isEqualTo(JobState.WAITING);
	}

	@ParameterizedTest
	@EnumSource
	void debouncedRequestFollowsAJobThatAnOperatorHasRecovered(Recovery recovery) {
		handle("slow", (text, job) -> {
			call(text);
			job.sleep("pause", DAY);
			return null;
		});
		UUID letter = enqueue("slow", DEBOUNCED);
		advanceAndRun(HOUR);
		recovery.one(this.jobs, letter);
		repairAndRun();
		assertThat(state(enqueue("slow", DEBOUNCED))).isEqualTo(JobState.WAITING);
	}

	@Test
	void debouncedRequestSupersedesAJobThatWasRunNow() {
		UUID hurried = enqueue("work", DEBOUNCED);
		this.jobs.runNow(hurried, ADA);
		assertThat(enqueue("work", DEBOUNCED)).isNotEqualTo(hurried);
		assertThat(state(hurried)).isEqualTo(JobState.FAILED);
	}

	@Test
	void debouncedRequestDoesNotLockTheRunOfAStartedJob() {
		UUID started = enqueue("nap", DEBOUNCED);
		advanceAndRun(HOUR);
		whileLocked(LOCK_RUN, started,
				() -> assertThat(state(enqueue("nap", DEBOUNCED))).isEqualTo(JobState.SCHEDULED));
	}

	@Test
	void jobThatWasOnlyClaimedAheadAndReleasedIsStillPending() {
		UUID pending = enqueue("work", DEBOUNCED);
		database.jdbc().update("update workhorse.job_run set fence = 1, ahead = true");
		assertThat(this.node.queue().enqueue("work", "newer", DEBOUNCED)).isEqualTo(pending);
		assertThat(database.payload(pending)).contains("newer");
	}

	@Test
	void throttledRequestLocksNothing() {
		UUID holder = invoke("work", InvokeOptions.throttle(HOUR));
		whileLocked(LOCK_JOB, holder,
				() -> assertThat(
						this.node.conductor().invokeWithResult("work", "again", InvokeOptions.throttle(HOUR)).outcome())
					.isEqualTo(InvokeOutcome.THROTTLED));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void updateKeepsThePositionOfABegunJobOnlyInItsOwnConcurrencyKey(boolean moved) {
		InvokeOptions options = InvokeOptions.dedupeKey("k").maxAttempts(2);
		UUID job = invoke("call", options.concurrencyKey("ada"));
		runDue();
		database.clock().advance(DAY);
		invoke("call", options.concurrencyKey((moved) ? "bob" : "ada"));
		runDue();
		Recovery.RETRY.one(this.jobs, job);
		assertThat(database.runAt(job)).isEqualTo((moved) ? START.plus(DAY) : START);
	}

	@Test
	void jobWhoseExpiredThrottleKeyHasPassedOnIsNotReplaced() {
		EnqueueOptions options = EnqueueOptions.throttle(Throttle.key("k", HOUR));
		UUID letter = run("call", options);
		database.clock().advance(HOUR);
		assertThat(enqueue("call", options)).isNotEqualTo(letter);
		assertThat(job(letter).newerJob()).isNull();
	}

	@Test
	void supersededJobThatIsNotRunningLeavesNoLingeringHandler() {
		invoke("call", InvokeOptions.latest("k").maxAttempts(2));
		runDue();
		invoke("call", InvokeOptions.latest("k"));
		assertThat(database.count("lingering_handler")).isZero();
	}

	@Test
	void onlyAChangedPayloadIsWarnedOf() {
		invoke("work", InvokeOptions.dedupeKey("done"));
		runDue();
		try (Logs logs = new Logs()) {
			invoke("work", InvokeOptions.dedupeKey("done"));
			assertThat(logs.containing("WARN")).isEmpty();
			this.node.conductor().invoke("work", "changed", InvokeOptions.dedupeKey("done"));
			assertThat(logs.containing("WARN")).hasSize(1);
		}
	}

	@Test
	void jobBehindAnotherTakesTheRequestOfALaterSlot() {
		handle("slow", (text, job) -> {
			job.sleep("pause", DAY);
			return null;
		});
		InvokeOptions slot = InvokeOptions.debounce(HOUR);
		this.jobs.runNow(invoke("slow", slot), ADA);
		runDue();
		UUID behind = invoke("slow", slot);
		database.clock().advance(HOUR);
		assertThat(invoke("slow", slot)).isEqualTo(behind);
	}

	@Test
	void deadLetterRetainsItsKeyAsLongAsFailedJobsAreKept() {
		UUID letter = invoke("call", InvokeOptions.dedupeKey("k"));
		runDue();
		database.clock().advance(Duration.ofDays(14).minusSeconds(1));
		assertThat(invoke("call", InvokeOptions.dedupeKey("k"))).isEqualTo(letter);
	}

	@Test
	void requestAsksAgainIfTheKeyIsReleasedWhileItWaits() {
		InvokeOptions key = InvokeOptions.dedupeKey("k");
		UUID released = invoke("work", key);
		List<InvokeRequest> batch = List.of(new InvokeRequest("work", "newer", key),
				new InvokeRequest("work", "other", InvokeOptions.dedupeKey("other")));
		assertWaitsFor(LOCK_JOB, released, () -> this.node.conductor().invokeAll(batch),
				() -> this.jobs.releaseKeyOf(released, ADA));
		runDue();
		assertThat(this.effects).containsExactlyInAnyOrder("work", "newer", "other");
	}

}
