package dev.workhorse.internal.worker.scan;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

import dev.workhorse.internal.loop.NodeClock;
import dev.workhorse.internal.worker.FrozenClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link Lookback} and {@link OldSnapshot}.
 */
class LookbackTests {

	private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

	/** Scans are observed to this precision. */
	private static final Duration TICK = Duration.ofMillis(50);

	private static final Duration SHORTLY = Duration.ofMillis(-250);

	private OldSnapshot snapshot;

	@Test
	void everyScanIsASweepWithoutAnOldSnapshot() {
		Lookback lookback = new Lookback(new OldSnapshot());
		assertThat(List.of(lookback.begin(Duration.ZERO), lookback.begin(Duration.ZERO))).containsOnly(Lookback.START);
	}

	@Test
	void callerMayDoWithoutASweepForAWhile() {
		Lookback lookback = new Lookback(new OldSnapshot());
		lookback.begin(Duration.ZERO);
		assertThat(lookback.begin(Duration.ofHours(1))).isNotEqualTo(Lookback.START);
	}

	@ParameterizedTest
	@CsvSource({ "0, false, PT0S", "2000, true, PT0.1S", "100000000, true, PT1M" })
	void sweepsGetRarerWithDeadAttemptsUpToAMinute(long deadAttempts, boolean exists, Duration interval) {
		OldSnapshot counted = new OldSnapshot();
		counted.onCount(deadAttempts);
		assertThat(counted).extracting(OldSnapshot::exists, OldSnapshot::sweepInterval)
			.containsExactly(exists, interval);
	}

	@Test
	void scanOverlapsTheOneBefore() {
		assertBegins(SHORTLY, (lookback) -> NodeClock.advance(Duration.ofMillis(500)));
	}

	@Test
	void overlapIsLongOnceASecond() {
		assertBegins(Duration.ofSeconds(-10), (lookback) -> NodeClock.advance(Duration.ofSeconds(1)));
		assertBegins(SHORTLY.plusSeconds(1), (lookback) -> {
			NodeClock.advance(Duration.ofSeconds(1));
			lookback.begin(Duration.ZERO);
		});
	}

	@Test
	void sweepCountsAsALongOverlap() {
		assertBegins(Duration.ofSeconds(-10).plusMillis(500), (lookback) -> {
			NodeClock.advance(Duration.ofMillis(500));
			lookback.moveBack(Lookback.START);
			lookback.begin(Duration.ZERO);
			NodeClock.advance(Duration.ofSeconds(1));
		});
	}

	@Test
	void sweepComesAfterItsIntervalAndOnlyOnce() {
		Lookback lookback = swept();
		NodeClock.advance(this.snapshot.sweepInterval());
		assertThat(lookback.begin(Duration.ZERO)).isEqualTo(Lookback.START);
		assertThat(lookback.begin(Duration.ZERO)).isNotEqualTo(Lookback.START);
	}

	@Test
	void scanFollowsAClockThatWasSetBack() {
		assertBegins(SHORTLY.minusHours(1), (lookback) -> this.snapshot.onClock(NOW.minusSeconds(3600)));
	}

	@Test
	void scanBeginsAtTheEarliestRowThatIsKnown() {
		assertBegins(Duration.ofSeconds(-99), (lookback) -> {
			lookback.moveBack(NOW.minusSeconds(99));
			lookback.moveBack(NOW.minusSeconds(50));
		});
	}

	@Test
	void scanAfterAFailedOneBeginsAsEarly() {
		Lookback lookback = swept();
		lookback.moveBack(NOW.minusSeconds(99));
		assertThatIllegalStateException().isThrownBy(() -> lookback.scan((since) -> {
			throw new IllegalStateException();
		}));
		assertThat(lookback.begin(Duration.ZERO)).isEqualTo(NOW.minusSeconds(99));
	}

	@Test
	void timesBefore1970StandForTheStart() {
		assertThat(Lookback.text(Instant.EPOCH.minusMillis(1))).isEqualTo("-infinity");
		assertThat(Lookback.text(Instant.EPOCH)).isEqualTo("1970-01-01T00:00:00Z");
	}

	private void assertBegins(Duration fromNow, Consumer<Lookback> afterASweep) {
		Instant since = FrozenClock.during(() -> {
			Lookback lookback = swept();
			afterASweep.accept(lookback);
			return lookback.begin(Duration.ZERO);
		});
		assertThat(since).isBetween(NOW.plus(fromNow), NOW.plus(fromNow).plus(TICK));
	}

	private Lookback swept() {
		this.snapshot = new OldSnapshot();
		this.snapshot.onCount(100_000_000);
		this.snapshot.onClock(NOW);
		Lookback lookback = new Lookback(this.snapshot);
		assertThat(lookback.begin(Duration.ZERO)).isEqualTo(Lookback.START);
		return lookback;
	}

}
