package dev.workhorse.internal.observation;

import java.util.LinkedHashMap;
import java.util.Map;

import dev.workhorse.InvalidRequestException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class TraceContextTests {

	@ParameterizedTest
	@ValueSource(strings = { "baggage", "tracestate", "mdc.note", "b3", "X-B3-TraceId", "baggage-note", "uberctx-note",
			"ot-baggage-note", "X-Amzn-Trace-Id", "x-datadog-tags" })
	void longFieldOfATraceLeavesRoomForTheTenantAndForShortOnes(String name) {
		Map<String, String> fields = new LinkedHashMap<>();
		fields.put(name, "x".repeat(4_096 - name.length()));
		assertThat(stored(fields)).containsOnlyKeys(name);
		fields.putAll(Map.of("traceparent", "00-1-2-01", "mdc.user", "ada", "tenant", "acme"));
		assertThat(stored(fields)).containsOnlyKeys("traceparent", "mdc.user", "tenant");
	}

	@Test
	void idOfATraceNeverRefusesACall() {
		assertThat(stored(Map.of("traceparent", "00-1-2-01", "token", "x".repeat(4_090)))).containsOnlyKeys("token");
	}

	@Test
	void otherFieldThatCannotBeStoredIsRefusedWithoutItsValue() {
		for (String value : new String[] { "secret".repeat(700), "secret\0", "secret\ud800" }) {
			assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> stored(Map.of("tenant", value)))
				.withMessageContaining("'tenant'")
				.withMessageNotContaining("secret");
		}
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> stored(Map.of("ten\0ant", "acme")))
			.withMessageContaining("NUL");
	}

	private static Map<String, String> stored(Map<String, String> fields) {
		return TraceContext.read(TraceContext.write(fields));
	}

}
