package dev.workhorse.internal.loop;

import java.time.Duration;

import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class NodeClockTests {

	@Test
	void frozenClockOnlyCountsItsReadingsUntilItCatchesUp() {
		NodeClock.freeze();
		long first = NodeClock.nanos();
		long start = System.nanoTime();
		try {
			Polling.await("real time").until(() -> System.nanoTime() - start > 5_000_000);
			// other threads may read it, too
			assertThat(NodeClock.nanos() - first).isBetween(1L, 1_000_000L);
		}
		finally {
			NodeClock.thaw();
		}
		assertThat(NodeClock.nanos() - first).isGreaterThan(4_000_000);
	}

	@Test
	void movesForwardOnly() {
		long before = NodeClock.nanos();
		NodeClock.advance(Duration.ofHours(1));
		assertThatIllegalArgumentException().isThrownBy(() -> NodeClock.advance(Duration.ofHours(-1)));
		assertThat(Duration.ofNanos(NodeClock.nanos() - before)).isBetween(Duration.ofHours(1), Duration.ofHours(2));
	}

}
