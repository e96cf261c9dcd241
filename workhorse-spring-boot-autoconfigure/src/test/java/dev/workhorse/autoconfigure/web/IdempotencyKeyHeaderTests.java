package dev.workhorse.autoconfigure.web;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class IdempotencyKeyHeaderTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			"8e03978e-40d5-43e8-bc93-6894a57f9324" | 8e03978e-40d5-43e8-bc93-6894a57f9324
			8e03978e-40d5-43e8-bc93-6894a57f9324   | 8e03978e-40d5-43e8-bc93-6894a57f9324
			"a \\"quoted\\" \\\\ key, with; signs" | a "quoted" \\ key, with; signs
			"k";v=1; flag;note="a;b"               | k
			order:17/a+b==                         | order:17/a+b==
			""")
	void keyIsReadWithAndWithoutQuotes(String header, String key) throws Exception {
		assertThat(IdempotencyKeyHeader.read(List.of(header)).key().value()).isEqualTo(key);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " ", "\"\"", "\" \"", "\"open", "open\"", "a b", "a,b", "\"a\", \"b\"", "\"a\\b\"",
			"\"ä\"", "ä", "\"a\";", "\"a\";b=", "\"a\";b=1, \"c\"", "a;b=1" })
	void anythingElseIsMalformed(String header) {
		assertMalformed(List.of(header));
	}

	@Test
	void severalKeysAreMalformed() {
		assertMalformed(List.of("a", "a"));
	}

	@Test
	void lengthIsBounded() throws Exception {
		assertThat(IdempotencyKeyHeader.read(List.of("k".repeat(512))).key().length()).isEqualTo(512);
		assertMalformed(List.of("k".repeat(513)));
	}

	private static void assertMalformed(List<String> values) {
		assertThatExceptionOfType(IdempotencyKeyException.class).isThrownBy(() -> IdempotencyKeyHeader.read(values))
			.satisfies((ex) -> assertThat(ex.getBody()).isEqualTo(IdempotencyKeyProblem.MALFORMED.detail()));
	}

}
