package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link WarmUp}, with scripted runs in place of a database and a compiler.
 */
class WarmUpTests {

	private static final Duration PASS = Duration.ofSeconds(1);

	private static final String STEADY = "Every case was steady";

	private long nanos;

	private long compilerMillis;

	@Test
	void continuesWhileTheRateRises() {
		WarmUp warmUp = warmUp(10);
		assertThat(runsUsed(warmUp, "case", quiet(100), quiet(200), quiet(230), quiet(240), quiet(240))).isEqualTo(4);
		assertThat(warmUp.note()).contains(STEADY);
	}

	@Test
	void continuesWhileTheRateFalls() {
		assertThat(runsUsed(warmUp(10), "case", quiet(200), quiet(170), quiet(165), quiet(165))).isEqualTo(3);
	}

	@Test
	void continuesAtALevelRateWhileTheCompilerIsBusy() {
		assertThat(runsUsed(warmUp(10), "case", compiling(900), compiling(260), compiling(240), compiling(0)))
			.isEqualTo(3);
	}

	@Test
	void repeatsShortWorkUntilAPassIsFull() {
		Run half = new Run(100, PASS.dividedBy(2), 0);
		assertThat(runsUsed(warmUp(10), "case", half, half, half, half, half)).isEqualTo(4);
	}

	@Test
	void stopsAtItsBoundAndNamesOnlyTheCasesThatAreNotSteady() {
		WarmUp warmUp = warmUp(3);
		assertThat(runsUsed(warmUp, "rising", quiet(100), quiet(200), quiet(300), quiet(300))).isEqualTo(3);
		runsUsed(warmUp, "steady in its last pass", quiet(100), quiet(200), quiet(200));
		runsUsed(warmUp, "compiling", compiling(500), compiling(500), compiling(500));
		assertThat(warmUp.note()).isEqualToIgnoringNewLines("**Not steady after the warm-up:** rising; compiling.");
	}

	@Test
	void saysWhenItWasTurnedOff() {
		WarmUp warmUp = warmUp(0);
		assertThat(runsUsed(warmUp, "case", quiet(100))).isZero();
		assertThat(warmUp.note()).contains("without a warm-up").doesNotContain(STEADY);
	}

	private WarmUp warmUp(int maxPasses) {
		return new WarmUp(maxPasses, PASS, () -> this.nanos, () -> this.compilerMillis);
	}

	private int runsUsed(WarmUp warmUp, String name, Run... script) {
		Deque<Run> left = new ArrayDeque<>(List.of(script));
		warmUp.run(name, () -> {
			Run run = left.remove();
			this.nanos += run.length().toNanos();
			this.compilerMillis += run.compilerMillis();
			return run.rate();
		});
		return script.length - left.size();
	}

	private static Run quiet(double rate) {
		return new Run(rate, PASS, 0);
	}

	private static Run compiling(long millis) {
		return new Run(100, PASS, millis);
	}

	private record Run(double rate, Duration length, long compilerMillis) {

	}

}
