package dev.workhorse.testsupport;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ChildJvm}.
 */
@Tag(Kind.PROCESS)
class ChildJvmIntegrationTests {

	@Test
	void killedJvmRunsNoShutdownHook() {
		try (ChildJvm child = ChildJvm.of(Ticker.class).args("hello").env("GREETED", "world").start()) {
			assertThat(child.awaitLine("hello")).isEqualTo("hello world");
			child.kill9();
			assertThat(child.exitCode()).isEqualTo(137);
			assertThat(child.lines()).doesNotContain("hook");
		}
	}

	@Test
	void terminatedJvmRunsItsShutdownHook() {
		try (ChildJvm child = ChildJvm.of(Ticker.class).args("hello").env("GREETED", "world").start()) {
			child.awaitLine("tick");
			child.terminate();
			assertThat(child.awaitLine("hook")).isEqualTo("hook");
			assertThat(child.exitCode()).isEqualTo(143);
		}
	}

	@Test
	void pausedJvmStandsStillUntilResumed() {
		try (ChildJvm child = ChildJvm.of(Ticker.class).args("hello").env("GREETED", "world").start()) {
			child.awaitLine("tick 3");
			child.pause();
			int printed = child.lines().size();
			try (ChildJvm running = ChildJvm.of(Ticker.class).args("hello").env("GREETED", "world").start()) {
				running.awaitLine("tick 30");
			}
			// what was in the pipe when the signal came may still have arrived
			assertThat(child.lines()).hasSizeLessThanOrEqualTo(printed + 2);
			int paused = child.lines().size();
			child.resume();
			child.awaitLine("tick " + (paused + 5));
			assertThat(child.isAlive()).isTrue();
		}
	}

	@Test
	void jvmThatEndsEarlyFailsTheWaitWithItsOutput() {
		try (ChildJvm child = ChildJvm.of(Ticker.class).start()) {
			assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> child.awaitLine("hello"))
				.withMessageContaining("ArrayIndexOutOfBounds");
		}
	}

}
