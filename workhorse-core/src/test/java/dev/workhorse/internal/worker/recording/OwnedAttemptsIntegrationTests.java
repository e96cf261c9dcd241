package dev.workhorse.internal.worker.recording;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.internal.worker.AbstractPartsTests;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.internal.worker.attempt.AttemptThread;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.internal.worker.attempt.Ending;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Whom {@link OwnedAttempts} wakes when an attempt is over, and how requests reach an
 * attempt.
 */
class OwnedAttemptsIntegrationTests extends AbstractPartsTests {

	@ParameterizedTest
	@CsvSource({ "succeeded, ", "failed, ", "retried, ready q", "released, ready q", "suspended, scheduled PT0S",
			"cancelled, scheduled PT0S" })
	void endWakesWhoeverHasWorkNow(String ending, String news) {
		record(attempt(), ending);
		assertThat(this.told).isEqualTo((news != null) ? List.of(news) : List.of());
	}

	@Test
	void recordedResultOfAProbeWakesTheNextProbe() {
		Attempt probe = attempt();
		probe.markAsProbe();
		record(probe, "succeeded");
		assertThat(this.told).containsExactly("pause change");
	}

	@Test
	void retryIsAnnouncedWithItsDelay() {
		this.owned.onResultRecorded(AttemptResult.retried(attempt(), "{}", MINUTE, Duration.ZERO),
				Ending.of(Ending.Kind.RETRIED));
		assertThat(this.told).containsExactly("scheduled PT1M");
	}

	@ParameterizedTest
	@CsvSource({ "failed, true", "cancelled, true", "superseded, false" })
	void followerWakesThePromoterAndAFailureJobItsQueue(String ending, boolean ready) {
		Attempt attempt = attempt();
		this.owned.onResultRecorded(AttemptResult.released(attempt), new Ending(Ending.Kind.of(ending), true, false));
		assertThat(this.told).isEqualTo((ready) ? List.of("ready q", "scheduled PT0S") : List.of("scheduled PT0S"));
	}

	@Test
	void endOfAWatchedJobIsTold() {
		Attempt attempt = attempt(job("watched = true"));
		this.runner.run(attempt);
		this.recorder.runOnce();
		assertThat(this.told).containsExactly("watched end");
	}

	@Test
	void endOfAWatchedJobIsToldEvenIfTheConfirmationOfItsCommitIsLost() {
		AttemptResult result = AttemptResult.succeeded(attempt(job("watched = true")), null, Duration.ZERO);
		this.attempts.record(List.of(result));
		this.recorder.record(result);
		this.recorder.runOnce();
		assertThat(this.told).containsExactly("watched end");
	}

	@ParameterizedTest
	@CsvSource({ "succeeded, scheduled PT0S", "retried, ready q", "suspended, scheduled PT0S" })
	void onlyTheEndOfAChildWakesThePromoterForItsParent(String ending, String news) {
		UUID child = job();
		setJob(child, "parent_id = ?", newId());
		record(attempt(child), ending);
		assertThat(this.told).containsExactly(news);
	}

	@Test
	void promoterDoesNotHurryForAParentWhoseAttemptThisNodeHasYetToRecord() {
		Attempt parent = attempt();
		UUID child = job();
		setJob(child, "parent_id = ?", parent.jobId());
		record(attempt(child), "succeeded");
		assertThat(this.told).containsExactly("scheduled PT0.2S");
	}

	@ParameterizedTest
	@CsvSource({ "a, true, freed a", ", true, ready q", ", false, " })
	void endOfALimitedJobWakesItsQueueIfItBlockedOthers(String key, boolean blocksOthers, String news) {
		job();
		ClaimedJob job = claimAll().get(0).limitedBy(new ClaimedJob.Limited(key, blocksOthers, NOW));
		record(this.runner.accept("q", List.of(job)).get(0), "succeeded");
		assertThat(this.told).isEqualTo((news != null) ? List.of(news) : List.of());
	}

	@Test
	void requestReachesOnlyItsJobEvenBeforeTheClaimIsAnswered() {
		Attempt other = attempt();
		UUID job = job();
		this.owned.onCancelRequested(job, false);
		this.owned.forgetOldStopRequests();
		Attempt asked = attempt(job);
		assertThat(List.of(asked, other)).extracting(Attempt::isCancelled).containsExactly(true, false);
		assertThat(this.runner.run(asked)).isFalse();
	}

	@Test
	void lostLeaseIsToldOnceAndNotForASupersededOrErasedJob() {
		Attempt lost = attempt();
		Attempt superseded = attempt();
		this.owned.onLeaseLost(lost, Ending.Kind.LOST);
		this.owned.onLeaseLost(lost, Ending.Kind.LOST);
		this.owned.onLeaseLost(superseded, Ending.Kind.SUPERSEDED);
		this.owned.onLeaseLost(superseded, Ending.Kind.LOST);
		this.owned.onLeaseLost(attempt(), Ending.Kind.ERASED);
		assertThat(this.told).containsExactly("lease lost");
		assertThat(superseded.context().isSuperseded()).isTrue();
		assertThat(this.runner.run(lost)).isFalse();
	}

	@Test
	void handlerStaysKnownAndCountedUntilItReturns() {
		Attempt attempt = attempt();
		attempt.stage().begin();
		attempt.abandon();
		this.recorder.runOnce();
		assertThat(this.owned.all()).isEmpty();
		assertThat(this.owned.ownedAndLingeringLeases()).containsExactly(attempt.lease());
		assertThat(select("select cause from workhorse.lingering_handler").column()).containsExactly("stopped");
		this.told.clear();
		attempt.stage().handlerReturned();
		this.recorder.runOnce();
		assertThat(this.owned.ownedAndLingeringLeases()).isEmpty();
		assertThat(this.database.count("lingering_handler")).isZero();
		assertThat(this.told).containsExactly("ready q");
	}

	@Test
	void handlerThatNeverCountedFreesNothing() {
		this.owned.onLeaseLost(attempt(), Ending.Kind.SUPERSEDED);
		this.recorder.runOnce();
		assertThat(this.told).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void cancellationInterruptsOnlyIfAskedAndOnlyOnce(boolean interrupt) {
		Attempt attempt = attempt();
		attempt.stage().begin();
		this.owned.cancel(attempt, interrupt);
		assertThat(Thread.interrupted()).as("before the handler is on its thread").isFalse();
		attempt.enterThread(List.of(attempt));
		this.owned.cancel(attempt, interrupt);
		assertThat(Thread.interrupted()).isEqualTo(interrupt);
		this.owned.cancel(attempt, interrupt);
		assertThat(Thread.interrupted()).isFalse();
	}

	@Test
	void batchIsInterruptedOnceNoJobNeedsItsHandler() {
		List<Attempt> batch = List.of(attempt(), attempt());
		batch.forEach((attempt) -> attempt.stage().begin());
		batch.forEach((attempt) -> attempt.enterThread(batch));
		this.owned.cancel(batch.get(0), true);
		assertThat(Thread.interrupted()).isFalse();
		batch.get(1).stage().end();
		this.owned.cancel(batch.get(0), true);
		assertThat(Thread.interrupted()).isTrue();
	}

	@Test
	void threadThatTheHandlerHasLeftIsNotInterrupted() {
		Attempt attempt = attempt();
		AttemptThread thread = attempt.thread();
		attempt.enterThread(List.of(attempt));
		thread.interrupt();
		attempt.leaveThread();
		thread.interrupt();
		assertThat(Thread.interrupted()).isFalse();
	}

	@Test
	void requestsReachAnOwnedAttempt() {
		Attempt superseded = attempt();
		Attempt erased = attempt();
		superseded.stage().begin();
		this.owned.onSuperseded(superseded.jobId());
		this.owned.onErased(erased.jobId());
		assertThat(this.owned.all()).isEmpty();
		assertThat(this.owned.ownedAndLingeringLeases()).contains(superseded.lease());
		assertThat(List.of(superseded, erased))
			.extracting((each) -> each.context().isSuperseded(), Attempt::isCancelled, Attempt::isLostOrCutShort)
			.containsExactly(tuple(true, false, true), tuple(false, true, true));
	}

	private void record(Attempt attempt, String ending) {
		this.owned.onResultRecorded(AttemptResult.released(attempt), Ending.of(Ending.Kind.of(ending)));
	}

}
