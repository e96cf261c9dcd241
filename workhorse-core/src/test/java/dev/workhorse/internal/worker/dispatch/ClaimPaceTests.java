package dev.workhorse.internal.worker.dispatch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.claim.ClaimRotation;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * When one node claims from a busy queue. {@link RotatingFleetTests} has several nodes.
 */
class ClaimPaceTests {

	private static final int SLOTS = 10;

	private ClaimPace pace;

	@BeforeEach
	void stopTheClock() {
		NodeClock.freeze();
		this.pace = new ClaimPace();
	}

	@AfterEach
	void thaw() {
		NodeClock.thaw();
	}

	@Test
	void nodeClaimsAtItsTimesAndOnceMoreAfterTheQueueHasCeasedToBeBusy() {
		takePlace(1, 3);
		this.pace.onBusyHint();
		assertThat(claimTimes(1)).containsExactly(15L, 60L, 105L, 150L);
	}

	@Test
	void claimForAnotherReasonStandsInOnlyJustBeforeTheNodesTime() {
		takePlace(1, 3);
		this.pace.onBusyHint();
		NodeClock.advance(Duration.ofMillis(10));
		claim(1);
		assertThat(untilDue()).isEqualTo(5);
		NodeClock.advance(Duration.ofMillis(2));
		claim(1);
		assertThat(untilDue()).isEqualTo(48);
	}

	@Test
	void nodeWhoseSlotsWereFilledClaimsAtEveryStepForASecond() {
		takePlace(5, 10);
		claim(SLOTS);
		this.pace.onBusyHint();
		assertThat(claimTimes(1)).startsWith(7L, 22L, 37L);
		NodeClock.advance(Duration.ofSeconds(1));
		takePlace(5, 10);
		this.pace.onBusyHint();
		assertThat(claimTimes(1)).containsExactly(75L, 225L);
	}

	@Test
	void emptyClaimsCauseNoPauseForAThirdOfASecondAndThenOneOfUpToAHundredMilliseconds() {
		takePlace(0, 1);
		assertThat(Stream.generate(() -> gapBeforeClaim(0)).limit(21)).containsOnly(15L);
		assertThat(Stream.generate(() -> gapBeforeClaim(0)).limit(8)).containsExactly(30L, 45L, 60L, 75L, 90L, 105L,
				105L, 105L);
		assertThat(Stream.generate(() -> gapBeforeClaim(1)).limit(8)).containsExactly(105L, 90L, 75L, 60L, 45L, 30L,
				15L, 15L);
	}

	@ParameterizedTest
	@CsvSource({ "false, 15", "true, 5" })
	void emptyClaimsCountOnlyInABusyQueueAndAboutAStepApart(boolean busy, int millisApart) {
		takePlace(0, 1);
		for (int i = 0; i < 30; i++) {
			NodeClock.advance(Duration.ofMillis(millisApart));
			if (busy) {
				this.pace.onBusyHint();
			}
			claim(0);
		}
		assertThat(gapBeforeClaim(1)).isEqualTo(15);
	}

	@Test
	void loneJobAfterABusyTimeIsClaimedAtOnce() {
		takePlace(0, 1);
		for (int i = 0; i < 10; i++) {
			this.pace.onHint();
			gapBeforeClaim(0);
		}
		NodeClock.advance(Duration.ofMillis(130));
		this.pace.onHint();
		claim(0);
		this.pace.onHint();
		assertThat(untilDue()).isLessThanOrEqualTo(4);
	}

	@Test
	void hintThatArrivesWhileTheQueueIsBusyOutlastsThat() {
		this.pace.onBusyHint();
		this.pace.onHint();
		NodeClock.advance(Duration.ofSeconds(1));
		assertThat(this.pace.isClaimPending()).isTrue();
		assertThat(List.of(this.pace.beginClaim(), this.pace.beginClaim())).containsExactly(true, false);
	}

	@Test
	void claimFromABusyQueueExpectsJobsWithoutAHint() {
		this.pace.onBusyHint();
		assertThat(this.pace.beginClaim()).isTrue();
	}

	@Test
	void onlyASteadyFlowOfHintsMakesAQueueBusy() {
		assertThat(Stream.of(0, 50, 20).map((millis) -> {
			NodeClock.advance(Duration.ofSeconds(1));
			for (int i = 0; i < 40; i++) {
				NodeClock.advance(Duration.ofMillis(millis));
				this.pace.onHint();
			}
			return this.pace.needsRotation();
		})).containsExactly(false, false, true);
	}

	@Test
	void rotationIsReadEveryThreeSecondsWhileTheQueueIsBusy() {
		takePlace(0, 1);
		assertThat(Stream.of(2_900, 100).map((millis) -> {
			NodeClock.advance(Duration.ofMillis(millis));
			this.pace.onBusyHint();
			return this.pace.needsRotation();
		})).containsExactly(false, true);
	}

	/** Let a cycle begin now. */
	private void takePlace(int position, int nodes) {
		this.pace.setRotation(new ClaimRotation(position, nodes, -NodeClock.nanos()));
	}

	private long gapBeforeClaim(int jobs) {
		this.pace.onBusyHint();
		long millis = untilDue();
		NodeClock.advance(this.pace.untilDue(0, SLOTS));
		claim(jobs);
		return millis;
	}

	/** Claim as long as one is pending, and return the milliseconds from now to each. */
	private List<Long> claimTimes(int jobs) {
		long start = NodeClock.nanos();
		List<Long> times = new ArrayList<>();
		while (this.pace.isClaimPending()) {
			NodeClock.advance(this.pace.untilDue(0, SLOTS));
			times.add(millis(NodeClock.nanos() - start));
			claim(jobs);
		}
		return times;
	}

	private long untilDue() {
		return millis(this.pace.untilDue(0, SLOTS).toNanos());
	}

	/** Round down, but forgive the nanosecond that each reading of the clock adds. */
	private static long millis(long nanos) {
		return (nanos + 10_000) / 1_000_000;
	}

	private void claim(int jobs) {
		this.pace.beginClaim();
		this.pace.endClaim(jobs, SLOTS);
	}

}
