package dev.workhorse.testsupport;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
		assertThatThrownBy(() -> Polling.await("the moon", Duration.ofMillis(200), () -> "nothing")
			.until(() -> "cheese", String::isEmpty)).hasMessageContaining("the moon").hasMessageContaining("cheese");
	}

	@Test
	void ignoredExceptionsDoNotKeepAWaitAlive() {
		assertThatThrownBy(() -> Polling.await("the moon", Duration.ofMillis(200), () -> "nothing")
			.ignoreExceptions()
			.until(() -> Integer.parseInt("cheese") > 0)).hasMessageContaining("Gave up waiting for the moon");
	}

}
