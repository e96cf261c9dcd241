package dev.workhorse.internal.api;

import java.time.Duration;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.RetryPolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class DurationTextTests {

	@ParameterizedTest
	@CsvSource({ "90d, P90D", "P90D, P90D", "pt1.5s, PT1.5S", "15m, PT15M", "500ms, PT0.5S", "1h30m, PT90M",
			"' 0s ', PT0S" })
	void readsBothStyles(String text, Duration expected) {
		assertThat(DurationText.parse("ttl", text)).isEqualTo(expected);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "30", "d", "1w", "1.5h", "P1M", "999999999999999999d", "${ttl}" })
	void rejectsEverythingElse(String text) {
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> DurationText.parse("ttl", text))
			.withMessageContaining("'ttl' must be a duration");
	}

	@Test
	void retryPolicyIsStoredInTheFormThatOlderNodesRead() {
		assertThat(RetryPolicy.parse("exponential:1s:1h").text()).isEqualTo("exponential:PT1S:PT1H");
	}

}
