package dev.workhorse.internal.search;

import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A payload is parsed even if it does not contain the text as it was typed.
 */
class SearchTextTests {

	static Stream<Arguments> spellings() {
		return Stream.of(Arguments.of("anna", "ANNA"), Arguments.of("big box", "big  box"),
				Arguments.of("a\"b", "a\\\"b"), Arguments.of("anna", "an\u200bna"),
				Arguments.of("M\u00fcller", "Mu\u0308ller"), Arguments.of("\u212aelvin", "kelvin"));
	}

	@ParameterizedTest
	@MethodSource("spellings")
	void findsAnotherSpelling(String text, String json) {
		SearchText search = new SearchText(text, WordBounds.LOOSE);
		assertThat(search.findMatchingJsonPath("{\"name\": \"" + json + "\"}", (path, value) -> true))
			.isEqualTo("payload.name");
	}

}
