package dev.workhorse.testsupport;

import java.time.Duration;
import java.util.function.IntConsumer;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Progress}.
 */
class ProgressTests {

	private int seconds;

	private int jobs;

	private final Progress progress = new Progress(Duration.ofMinutes(1), () -> this.jobs,
			() -> Duration.ofSeconds(this.seconds).toNanos());

	@Test
	void waitWithoutAChangeStopsAfterItsPatience() {
		assertThat(secondsUntilStopped((second) -> this.progress.observe("same"))).isEqualTo(60);
	}

	@Test
	void patienceCountsFromTheLastNewValue() {
		assertThat(secondsUntilStopped((second) -> this.progress.observe("value " + Math.min(second / 50, 4))))
			.isEqualTo(260);
	}

	@Test
	void valuesThatAlternateAreNoProgress() {
		assertThat(secondsUntilStopped((second) -> this.progress.observe("value " + second % 2))).isEqualTo(61);
	}

	@Test
	void workInTheBackgroundIsProgress() {
		assertThat(secondsUntilStopped((second) -> this.jobs = Math.min(second, 210))).isEqualTo(240);
	}

	@Test
	void endlessProgressStopsAfterTenTimesThePatience() {
		assertThat(secondsUntilStopped((second) -> this.progress.observe("value " + second))).isEqualTo(600);
	}

	private int secondsUntilStopped(IntConsumer eachSecond) {
		eachSecond.accept(0);
		while (!this.progress.hasStopped()) {
			eachSecond.accept(++this.seconds);
		}
		return this.seconds;
	}

}
