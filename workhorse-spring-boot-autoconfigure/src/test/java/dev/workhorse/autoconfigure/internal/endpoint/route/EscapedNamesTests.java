package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link EscapedNames}.
 */
class EscapedNamesTests {

	@ParameterizedTest
	@CsvSource({ "acme~2Freport, acme/report", "a~5Cb, a\\b", "~2E~2E, ..", "a~2F100~25~3B~7E, a/100%;~" })
	void nameThatNoPathCanHoldIsUnescaped(String segment, String name) {
		assertThat(resolve(segment, Map.of("escapedName", "true"))).isEqualTo(name);
	}

	@ParameterizedTest
	@ValueSource(strings = { "100~25", "a~3Bb", "a~0Ab", "~70ayout" })
	void nameThatHasAPathGetsNoSecondOneThatAccessRulesWouldMiss(String segment) {
		assertThatExceptionOfType(InvalidEndpointRequestException.class)
			.isThrownBy(() -> resolve(segment, Map.of("escapedName", "true")))
			.withMessageContaining("is not for this name");
	}

	@ParameterizedTest
	@ValueSource(strings = { "100~25", "acme~2Freport" })
	void tildeMeansItselfWithoutTheParameter(String segment) {
		assertThat(resolve(segment, Map.of())).isEqualTo(segment);
	}

	private static String resolve(String segment, Map<String, Object> arguments) {
		Call call = new Call(Call.Channel.HTTP, SecurityContext.NONE, OperationType.WRITE, List.of("queues", segment),
				arguments);
		return EscapedNames.resolve(call).path().get(1);
	}

}
