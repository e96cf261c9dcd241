package dev.workhorse.autoconfigure.internal.endpoint.route;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for {@link Parameter}.
 */
class ParameterTests {

	private final Parameter<Integer> size = Parameter.wholeNumber("size", 1, 5_000);

	@ParameterizedTest
	@ValueSource(strings = { "30", "30.0" })
	void wholeNumberMayEndInPointZero(String text) {
		assertThat(this.size.parser().apply(text)).isEqualTo(30);
	}

	// In many countries, 3.000 means three thousand.
	@ParameterizedTest
	@ValueSource(strings = { "3.5", "3.05", ".0", "3.000" })
	void fractionOrGroupedDigitsAreRefused(String text) {
		assertThatException().isThrownBy(() -> this.size.parser().apply(text))
			.withMessageContaining("'size' must be a whole number from 1 to 5000");
	}

}
