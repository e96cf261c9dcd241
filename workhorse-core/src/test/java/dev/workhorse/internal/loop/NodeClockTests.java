package dev.workhorse.internal.loop;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class NodeClockTests {

	@Test
	void movesForwardOnly() {
		long before = NodeClock.nanos();
		NodeClock.advance(Duration.ofHours(1));
		assertThatIllegalArgumentException().isThrownBy(() -> NodeClock.advance(Duration.ofHours(-1)));
		assertThat(Duration.ofNanos(NodeClock.nanos() - before)).isBetween(Duration.ofHours(1), Duration.ofHours(2));
	}

}
