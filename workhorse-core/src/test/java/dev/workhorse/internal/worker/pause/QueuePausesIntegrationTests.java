package dev.workhorse.internal.worker.pause;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import dev.workhorse.internal.worker.AbstractPartsTests;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests whom {@link QueuePauses} wakes, and when it revokes claims ahead.
 */
class QueuePausesIntegrationTests extends AbstractPartsTests {

	@Test
	void pauseThatHasEndedWakesItsQueueAndTheOtherNodes() {
		pause("until = ?", NOW);
		assertThat(check(true)).containsExactly("q");
		assertThat(this.told).containsExactly("pause change");
		assertThat(check(true)).isEmpty();
	}

	@Test
	void pauseThatAnotherNodeHasEndedClosesTheBreakerAndWakesTheQueue() {
		pause("until = ?, probe_at = ?", NOW, at(1));
		assertThat(check(true)).isEmpty();
		assertThat(check(true)).isEmpty();
		assertThat(this.pauses.breaker("q").isOpen()).isTrue();
		assertThat(check(false)).containsExactly("q");
		assertThat(this.pauses.breaker("q").isOpen()).isFalse();
	}

	@Test
	void claimsAheadAreRevokedOnceWhenAPauseIsFirstSeen() {
		AtomicInteger revocations = countRevocations();
		pause("until = ?", at(9));
		check(true);
		check(true);
		assertThat(revocations).hasValue(1);
	}

	@Test
	void queueIsWokenWhenAProbeIsDue() {
		pause("until = ?, probe_at = ?", NOW, NOW);
		assertThat(check(true)).isEmpty();
		assertThat(this.pauses.queuesDueForProbe()).isEmpty();
		job();
		assertThat(check(true)).containsExactly("q");
		assertThat(this.pauses.queuesDueForProbe()).containsExactly("q");
	}

	@Test
	void nextCheckIsForThePauseThatEndsFirst() {
		this.pauses.pause("a", Duration.ofSeconds(9), "work", job());
		this.pauses.pause("b", Duration.ofSeconds(5), "work", job());
		assertThat(this.pauses.refreshPauses(true, (queue) -> {
		})).hasSeconds(5);
	}

	@Test
	void pauseAndOpeningRevokeClaimsAheadAndTellTheOtherNodes() {
		AtomicInteger revocations = countRevocations();
		this.pauses.pause("q", MINUTE, "work", job());
		assertThat(revocations).hasValue(1);
		IntStream.range(0, THRESHOLD).forEach((i) -> countFailure());
		this.pauses.storeBreakerOpening("q");
		this.pauses.probeSucceeded("q", running(), new Phase("work", 0));
		assertThat(revocations).hasValue(3);
		assertThat(this.told).containsExactly("pause change", "pause change", "pause change");
	}

	@Test
	void pauseWithoutANextTimeNeedsNoCheck() {
		pause("probe_at = ?", NOW);
		assertThat(this.pauses.refreshPauses(true, (queue) -> {
		})).isNull();
	}

	private AtomicInteger countRevocations() {
		AtomicInteger revocations = new AtomicInteger();
		this.pauses.breaker("q").setRevokePrefetchAction(revocations::incrementAndGet);
		return revocations;
	}

	private List<String> check(boolean anyStored) {
		List<String> woken = new ArrayList<>();
		this.pauses.refreshPauses(anyStored, woken::add);
		return woken;
	}

}
