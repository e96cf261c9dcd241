package dev.workhorse.testsupport;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Polling}.
 */
class PollingTests {

	@Test
	void acceptedValueIsReturned() {
		AtomicInteger counter = new AtomicInteger();
		assertThat(Polling.await("three").until(counter::incrementAndGet, (value) -> value == 3)).isEqualTo(3);
	}

	@Test
	void conditionRunsOnTheCallingThread() {
		assertThat(Polling.await("a thread").until(Thread::currentThread, Objects::nonNull))
			.isSameAs(Thread.currentThread());
	}

	@Test
	void failureNamesTheConditionAndTheLastValue() {
		assertThatExceptionOfType(ConditionTimeoutException.class).isThrownBy(
				() -> Polling.await("the moon").atMost(Duration.ofMillis(30)).until(() -> "cheese", String::isEmpty))
			.withMessageContaining("the moon")
			.withMessageContaining("cheese");
	}

}
