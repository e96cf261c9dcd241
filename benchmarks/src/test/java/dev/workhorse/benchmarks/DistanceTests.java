package dev.workhorse.benchmarks;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class DistanceTests {

	@Test
	void optionsAreMilliseconds() {
		Distance distance = Arguments.parse("--commit", "100", "--round-trip", "0.5").distance();
		assertThat(distance).isEqualTo(new Distance(0.5, 100));
		assertThat(distance.options()).isEqualTo("--round-trip 0.5 --commit 100");
		assertThat(Arguments.parse().distance()).isEqualTo(Distance.NONE);
	}

	@ParameterizedTest
	@ValueSource(strings = { "-1", "2ms", "NaN", "100.1", "0,5", "" })
	void badValueIsRefusedWithItsOption(String value) {
		for (String option : List.of("--round-trip", "--commit")) {
			assertThatIllegalArgumentException().isThrownBy(() -> Arguments.parse(option, value))
				.withMessageContainingAll(option + " takes milliseconds", "'" + value + "'");
		}
	}

}
