package dev.workhorse.test;

import org.junit.jupiter.api.Test;

import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link QueueSettingsCheck}.
 */
class QueueSettingsCheckTests {

	@Test
	void readsARatePeriodWithSeveralUnitsAsAWorkerDoes() {
		MockEnvironment environment = new MockEnvironment().withProperty("workhorse.worker.queues.mail.rate-period",
				"1h30m");
		assertThatNoException().isThrownBy(() -> new QueueSettingsCheck(null, null, environment));
	}

}
