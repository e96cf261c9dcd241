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
 * Tests for {@link ScanOverlap} and {@link OldSnapshot}.
 */
class ScanOverlapTests {

	private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

	/** Scans are observed to this precision. */
	private static final Duration TICK = Duration.ofMillis(50);

	private static final Duration SHORTLY = Duration.ofMillis(-250);

	private OldSnapshot snapshot;

	@Test
	void everyScanIsAFullScanWithoutAnOldSnapshot() {
		ScanOverlap overlap = new ScanOverlap(new OldSnapshot());
		assertThat(List.of(overlap.begin(Duration.ZERO), overlap.begin(Duration.ZERO))).containsOnly(ScanOverlap.START);
	}

	@Test
	void callerMayDoWithoutAFullScanForAWhile() {
		ScanOverlap overlap = new ScanOverlap(new OldSnapshot());
		overlap.begin(Duration.ZERO);
		assertThat(overlap.begin(Duration.ofHours(1))).isNotEqualTo(ScanOverlap.START);
	}

	@ParameterizedTest
	@CsvSource({ "0, false, PT0S", "2000, true, PT0.1S", "100000000, true, PT1M" })
	void fullScansGetRarerWithDeadAttemptsUpToAMinute(long deadAttempts, boolean exists, Duration interval) {
		OldSnapshot counted = new OldSnapshot();
		counted.updateDeadIndexEntries(deadAttempts);
		assertThat(counted).extracting(OldSnapshot::exists, OldSnapshot::fullScanInterval)
			.containsExactly(exists, interval);
	}

	@Test
	void scanOverlapsTheOneBefore() {
		assertBegins(SHORTLY, (overlap) -> NodeClock.advance(Duration.ofMillis(500)));
	}

	@Test
	void overlapIsLongOnceASecond() {
		assertBegins(Duration.ofSeconds(-10), (overlap) -> NodeClock.advance(Duration.ofSeconds(1)));
		assertBegins(SHORTLY.plusSeconds(1), (overlap) -> {
			NodeClock.advance(Duration.ofSeconds(1));
			overlap.begin(Duration.ZERO);
		});
	}

	@Test
	void fullScanCountsAsALongOverlap() {
		assertBegins(Duration.ofSeconds(-10).plusMillis(500), (overlap) -> {
			NodeClock.advance(Duration.ofMillis(500));
			overlap.rewindNextScanTo(ScanOverlap.START);
			overlap.begin(Duration.ZERO);
			NodeClock.advance(Duration.ofSeconds(1));
		});
	}

	@Test
	void fullScanComesAfterItsIntervalAndOnlyOnce() {
		ScanOverlap overlap = swept();
		NodeClock.advance(this.snapshot.fullScanInterval());
		assertThat(overlap.begin(Duration.ZERO)).isEqualTo(ScanOverlap.START);
		assertThat(overlap.begin(Duration.ZERO)).isNotEqualTo(ScanOverlap.START);
	}

	@Test
	void scanFollowsAClockThatWasSetBack() {
		assertBegins(SHORTLY.minusHours(1), (overlap) -> this.snapshot.updateDatabaseTime(NOW.minusSeconds(3600)));
	}

	@Test
	void scanBeginsAtTheEarliestRowThatIsKnown() {
		assertBegins(Duration.ofSeconds(-99), (overlap) -> {
			overlap.rewindNextScanTo(NOW.minusSeconds(99));
			overlap.rewindNextScanTo(NOW.minusSeconds(50));
		});
	}

	@Test
	void scanAfterAFailedOneBeginsAsEarly() {
		ScanOverlap overlap = swept();
		overlap.rewindNextScanTo(NOW.minusSeconds(99));
		assertThatIllegalStateException().isThrownBy(() -> overlap.scan((since) -> {
			throw new IllegalStateException();
		}));
		assertThat(overlap.begin(Duration.ZERO)).isEqualTo(NOW.minusSeconds(99));
	}

	@Test
	void timesBefore1970StandForTheStart() {
		assertThat(ScanOverlap.toSqlTimestamp(Instant.EPOCH.minusMillis(1))).isEqualTo("-infinity");
		assertThat(ScanOverlap.toSqlTimestamp(Instant.EPOCH)).isEqualTo("1970-01-01T00:00:00Z");
	}

	private void assertBegins(Duration fromNow, Consumer<ScanOverlap> afterAFullScan) {
		Instant since = FrozenClock.during(() -> {
			ScanOverlap overlap = swept();
			afterAFullScan.accept(overlap);
			return overlap.begin(Duration.ZERO);
		});
		assertThat(since).isBetween(NOW.plus(fromNow), NOW.plus(fromNow).plus(TICK));
	}

	private ScanOverlap swept() {
		this.snapshot = new OldSnapshot();
		this.snapshot.updateDeadIndexEntries(100_000_000);
		this.snapshot.updateDatabaseTime(NOW);
		ScanOverlap overlap = new ScanOverlap(this.snapshot);
		assertThat(overlap.begin(Duration.ZERO)).isEqualTo(ScanOverlap.START);
		return overlap;
	}

}
