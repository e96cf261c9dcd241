package dev.workhorse.internal.worker.claim;

import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ShortcutBackOff}.
 */
class ShortcutBackOffTests {

	private final ShortcutBackOff backOff = new ShortcutBackOff();

	@Test
	void suspensionDoublesFromTheSecondFailureUpToItsBound() {
		assertThat(IntStream.range(0, 9).map((i) -> suspensionAfterAFailure())).containsExactly(0, 1, 2, 4, 8, 16, 32,
				64, 64);
	}

	@Test
	void successResetsTheSuspension() {
		IntStream.range(0, 5).forEach((i) -> suspensionAfterAFailure());
		this.backOff.onSuccess();
		assertThat(suspensionAfterAFailure()).isZero();
	}

	private int suspensionAfterAFailure() {
		this.backOff.onFailure();
		int claims = 0;
		while (this.backOff.isSuspended()) {
			this.backOff.onJobsClaimed();
			claims++;
		}
		return claims;
	}

}
