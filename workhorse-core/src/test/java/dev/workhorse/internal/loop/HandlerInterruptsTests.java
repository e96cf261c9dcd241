package dev.workhorse.internal.loop;

import java.time.Duration;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HandlerInterrupts}.
 */
class HandlerInterruptsTests {

	private final HandlerInterrupts interrupts = new HandlerInterrupts();

	@AfterEach
	void clearInterrupt() {
		Thread.interrupted();
	}

	@Test
	void interruptIsRecentForHalfAMinute() {
		assertThat(this.interrupts.hasRecentInterrupt()).isFalse();
		this.interrupts.interrupt(Thread.currentThread());
		assertThat(Thread.interrupted()).isTrue();
		assertThat(this.interrupts.hasRecentInterrupt()).isTrue();
		NodeClock.advance(Duration.ofSeconds(31));
		assertThat(this.interrupts.hasRecentInterrupt()).isFalse();
	}

	@Test
	void interruptStaysRecentUntilItsHandlerNoticesIt() {
		this.interrupts.interrupt(Thread.currentThread());
		NodeClock.advance(Duration.ofMinutes(5));
		assertThat(this.interrupts.hasRecentInterrupt()).isTrue();
		assertThat(Thread.interrupted()).isTrue();
		assertThat(this.interrupts.hasRecentInterrupt()).isFalse();
	}

}
