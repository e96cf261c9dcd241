package dev.workhorse.internal.wakeup;

import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class PoolStarvationTests {

	private final PoolStarvation starvation = new PoolStarvation(Duration.ofMillis(200), 0);

	private long now;

	@ParameterizedTest
	@ValueSource(ints = { 200, 10 })
	void lastsTooLongAfterASecondHoweverOftenItIsChecked(int millis) {
		for (int waited = 0; waited < 1_000; waited += millis) {
			assertThat(this.starvation.hasLastedTooLong()).isFalse();
			checkAfter(millis, true, 0);
		}
		assertThat(this.starvation.hasLastedTooLong()).isTrue();
	}

	@Test
	void pauseOfTheWholeNodeIsNoStarvation() {
		checkAfter(60_000, true, 0);
		assertThat(this.starvation.hasLastedTooLong()).isFalse();
	}

	@ParameterizedTest
	@CsvSource({ "false, 0", "true, 1" })
	void beginsAgainWhenNobodyWaitsOrAThreadHasGotAConnection(boolean waitedFor, long taken) {
		for (int check = 0; check < 4; check++) {
			checkAfter(200, true, 0);
		}
		checkAfter(200, waitedFor, taken);
		checkAfter(200, true, taken);
		assertThat(this.starvation.hasLastedTooLong()).isFalse();
	}

	private void checkAfter(int millis, boolean waitedFor, long taken) {
		this.now += Duration.ofMillis(millis).toNanos();
		this.starvation.check(waitedFor, taken, this.now);
	}

}
