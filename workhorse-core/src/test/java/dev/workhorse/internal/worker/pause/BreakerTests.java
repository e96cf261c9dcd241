package dev.workhorse.internal.worker.pause;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.FrozenClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link Breaker}.
 */
class BreakerTests {

	private static final Phase MAIL = new Phase("mail", 1);

	private static final UUID JOB = UUID.randomUUID();

	private final Breaker breaker = new Breaker(2, false);

	private final List<String> stored = new ArrayList<>();

	@Test
	void opensOnceAtTheThresholdAndRevokesClaimsAheadAtOnce() {
		AtomicInteger revocations = new AtomicInteger();
		this.breaker.setRevokePrefetchAction(revocations::incrementAndGet);
		fail(1);
		assertThat(revocations).hasValue(0);
		assertThat(openings()).isEmpty();
		fail(1);
		assertThat(revocations).hasValue(1);
		assertThat(openings()).containsExactly("2 failures in a row, the last with Timeout");
		fail(1);
		assertThat(openings()).hasSize(1);
	}

	@Test
	void successEndsTheRow() {
		fail(1);
		this.breaker.onSuccess(MAIL);
		fail(1);
		assertThat(openings()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "mail, 0, false", "mail, 1, true", "mail, 2, false", "other, 1, false" })
	void successShowsARecovery(String type, int waits, boolean ifStrict) {
		Phase call = new Phase(type, waits);
		List<Phase> failed = List.of(MAIL, new Phase("mail", 5));
		Breaker strict = new Breaker(2, true);
		assertThat(this.breaker.successShowsRecovery(call, failed)).isTrue();
		assertThat(strict.successShowsRecovery(call, failed)).isEqualTo(ifStrict);
		assertThat(strict.successShowsRecovery(call, List.of())).isTrue();
	}

	@Test
	void openingNamesOnlyTheJobsOfItsRowEvenIfASuccessFollows() {
		this.breaker.onFailure(new Phase("other", 0), UUID.randomUUID(), "Timeout", Duration.ZERO);
		this.breaker.onSuccess(MAIL);
		fail(2);
		this.breaker.onSuccess(MAIL);
		List<UUID> jobs = new ArrayList<>();
		this.breaker.storeOpening((opening) -> jobs.addAll(opening.failedJobs()));
		assertThat(jobs).containsExactly(JOB);
	}

	@Test
	void breakerWithoutAThresholdNeverOpens() {
		Breaker never = new Breaker(0, false);
		never.onFailure(MAIL, JOB, "Timeout", Duration.ZERO);
		never.storeOpening((opening) -> this.stored.add(opening.reason()));
		assertThat(this.stored).isEmpty();
	}

	@Test
	void failuresDoNotCountWhileItIsOpen() {
		this.breaker.update(true, false);
		fail(2);
		assertThat(openings()).isEmpty();
	}

	@Test
	void failuresOfAttemptsFromBeforeItClosedDoNotCount() {
		NodeClock.advance(Duration.ofHours(2));
		openAndClose(this.breaker);
		this.breaker.onFailure(MAIL, JOB, "Timeout", Duration.ofHours(1));
		this.breaker.onFailure(MAIL, JOB, "Timeout", Duration.ofHours(1));
		assertThat(openings()).isEmpty();
		fail(2);
		assertThat(openings()).hasSize(1);
	}

	@Test
	void closingForgetsEarlierFailures() {
		fail(1);
		openAndClose(this.breaker);
		fail(1);
		assertThat(openings()).isEmpty();
	}

	@Test
	void pollThatFindsItStillClosedChangesNothing() {
		fail(1);
		this.breaker.update(false, false);
		assertThat(this.breaker.allowedConcurrency(1_000)).isEqualTo(1_000);
		fail(1);
		assertThat(openings()).hasSize(1);
	}

	@Test
	void openingThatCouldNotBeStoredIsStoredNextTime() {
		fail(2);
		assertThatIllegalStateException().isThrownBy(() -> this.breaker.storeOpening((opening) -> {
			throw new IllegalStateException();
		}));
		assertThat(openings()).hasSize(1);
	}

	@Test
	void probeIsTriedOnceForEachPoll() {
		this.breaker.update(true, true);
		assertThat(this.breaker.isProbeDue()).isTrue();
		this.breaker.clearProbeDue();
		assertThat(this.breaker.isProbeDue()).isFalse();
	}

	@Test
	void slotsReturnWithEachStepAndSuccessAndBeginAnewAfterTheNextOutage() {
		assertThat(FrozenClock.during(() -> {
			Breaker recovering = new Breaker(2, false);
			List<Integer> slots = new ArrayList<>();
			openAndClose(recovering);
			slots.add(recovering.allowedConcurrency(10));
			recovering.onSuccess(MAIL);
			slots.add(recovering.allowedConcurrency(10));
			NodeClock.advance(Breaker.RAMP_UP_INTERVAL.multipliedBy(2));
			slots.add(recovering.allowedConcurrency(10));
			recovering.update(true, false);
			slots.add(recovering.allowedConcurrency(10));
			recovering.update(false, false);
			slots.add(recovering.allowedConcurrency(10));
			return slots;
		})).containsExactly(1, 2, 4, 10, 1);
	}

	@Test
	void higherConcurrencyAppliesAtOnceAfterTheRecovery() {
		openAndClose(this.breaker);
		NodeClock.advance(Breaker.RAMP_UP_INTERVAL.multipliedBy(5));
		assertThat(this.breaker.allowedConcurrency(3)).isEqualTo(3);
		assertThat(this.breaker.allowedConcurrency(1_000)).isEqualTo(1_000);
	}

	private static void openAndClose(Breaker breaker) {
		breaker.update(true, false);
		breaker.update(false, false);
	}

	private void fail(int times) {
		for (int i = 0; i < times; i++) {
			this.breaker.onFailure(MAIL, JOB, "Timeout", Duration.ZERO);
		}
	}

	private List<String> openings() {
		this.breaker.storeOpening((opening) -> this.stored.add(opening.reason()));
		return this.stored;
	}

}
