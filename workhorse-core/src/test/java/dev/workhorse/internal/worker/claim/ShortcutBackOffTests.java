package dev.workhorse.internal.worker.claim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ShortcutBackOff}.
 */
class ShortcutBackOffTests {

	private final ShortcutBackOff backOff = new ShortcutBackOff();

	@Test
	void suspensionDoublesFromTheSecondFailureUpToItsBound() {
		assertThat(attemptsAmong(200, Optional.empty())).containsExactly(0, 1, 2, 4, 8, 16, 32, 64, 128, 192);
	}

	@Test
	void successResetsTheSuspension() {
		attemptsAmong(8, Optional.empty());
		assertThat(attemptsAmong(2, Optional.of(SlotClaim.NOTHING))).containsExactly(0, 1);
		assertThat(attemptsAmong(5, Optional.empty())).containsExactly(0, 1, 2, 4);
	}

	/** Make claims that take jobs, and return which of them tried the shortcut. */
	private List<Integer> attemptsAmong(int claims, Optional<SlotClaim> result) {
		List<Integer> attempts = new ArrayList<>();
		for (int i = 0; i < claims; i++) {
			int claim = i;
			this.backOff.attempt(() -> {
				attempts.add(claim);
				return result;
			});
			this.backOff.onJobsClaimed();
		}
		return attempts;
	}

}
