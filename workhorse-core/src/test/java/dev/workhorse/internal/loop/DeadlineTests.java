package dev.workhorse.internal.loop;

import java.time.Duration;

import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DeadlineTests {

	private static final Duration HOUR = Duration.ofHours(1);

	@Test
	void passesWhenTheClockIsMoved() {
		Deadline deadline = Deadline.after(HOUR);
		Deadline later = deadline.plus(HOUR);
		assertThat(deadline.hasPassed()).isFalse();
		assertThat(Duration.ofNanos(deadline.nextWaitNanos())).isLessThan(Duration.ofSeconds(1));
		NodeClock.advance(HOUR);
		assertThat(deadline.hasPassed()).isTrue();
		assertThat(Deadline.at(deadline.toNanoTime()).hasPassed()).isTrue();
		assertThat(Deadline.at(later.toNanoTime()).hasPassed()).isFalse();
	}

	@Test
	void passesWhileTheClockIsStopped() {
		NodeClock.freeze();
		try {
			Polling.await("the deadline").until(Deadline.after(Duration.ofMillis(5))::hasPassed);
		}
		finally {
			NodeClock.thaw();
		}
	}

	@Test
	void earlierOfTwoEndsApplies() {
		assertThat(Deadline.after(HOUR).atMostFromNow(Duration.ZERO).hasPassed()).isTrue();
		assertThat(Deadline.after(Duration.ZERO).atMostFromNow(HOUR).hasPassed()).isTrue();
		assertThat(Deadline.after(HOUR).atMostFromNow(HOUR).hasPassed()).isFalse();
	}

}
