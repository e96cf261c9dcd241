package dev.workhorse.internal.loop;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Loop}.
 */
class LoopTests {

	private volatile Runnable work;

	private final Loop loop = new Loop("test") {

		@Override
		protected Duration round() {
			LoopTests.this.work.run();
			return Duration.ofMillis(1);
		}

	};

	@AfterEach
	void stop() {
		this.loop.stop(System.nanoTime());
	}

	@Test
	void survivesAnErrorThatCannotBeLogged() {
		assertSurvives(() -> {
			throw new UnreadableError();
		});
	}

	@Test
	void survivesAnUndeclaredException() {
		assertSurvives(() -> LoopTests.<RuntimeException>sneak(new IOException("from Kotlin")));
	}

	@Test
	void survivesAnInterrupt() {
		assertSurvives(() -> Thread.currentThread().interrupt());
	}

	@Test
	void survivesAHostThatHasNoMemoryForTheNextRound() {
		ScheduledExecutorService threads = SharedThreads.create("test", 1);
		AtomicInteger calls = new AtomicInteger();
		this.loop.runOn((round, delay) -> {
			if (calls.incrementAndGet() == 2) {
				throw new OutOfMemoryError("Staged");
			}
			return threads.schedule(round, delay, TimeUnit.NANOSECONDS);
		});
		assertSurvives(() -> {
		});
		threads.shutdownNow();
	}

	@Test
	void roundThatHangsIsAFailureUntilItEnds() {
		Semaphore goOn = new Semaphore(0);
		this.work = goOn::acquireUninterruptibly;
		this.loop.expectRoundsWithin(Duration.ofHours(1));
		this.loop.start();
		Polling.await("a round").until(goOn::hasQueuedThreads);
		assertThat(failures()).isEmpty();
		NodeClock.advance(Duration.ofMinutes(61));
		assertThat(failures().get("test")).startsWith("a round has not ended");
		goOn.release(Integer.MAX_VALUE);
		Polling.await("the end of the round").until(() -> failures().isEmpty());
	}

	@Test
	void loopThatItsHostNeverRunsIsAFailure() {
		this.loop.runOn((round, delay) -> null);
		this.loop.expectRoundsWithin(Duration.ofMillis(1));
		this.loop.start();
		Polling.await("the failure").until(() -> failures().equals(Map.of("test", "no thread runs it")));
	}

	private Map<String, String> failures() {
		return Loop.persistentFailures(List.of(this.loop));
	}

	private void assertSurvives(Runnable firstRound) {
		this.work = () -> {
			if (this.loop.rounds() == 0) {
				firstRound.run();
			}
		};
		this.loop.start();
		Polling.await("further rounds").until(() -> this.loop.rounds() > 3);
		assertThat(this.loop.isFailing()).isFalse();
	}

	@SuppressWarnings("unchecked")
	private static <T extends Throwable> void sneak(Throwable error) throws T {
		throw (T) error;
	}

	private static final class UnreadableError extends Error {

		@Override
		public String getMessage() {
			throw new OutOfMemoryError("Staged");
		}

	}

}
