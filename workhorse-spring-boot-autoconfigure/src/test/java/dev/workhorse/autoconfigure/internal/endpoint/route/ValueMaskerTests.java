package dev.workhorse.autoconfigure.internal.endpoint.route;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.endpoint.SanitizingFunction;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ValueMasker}.
 */
class ValueMaskerTests {

	@Test
	void valueThatIsAwaitedInSeveralFormsIsMaskedByItsPointer() {
		SanitizingFunction cards = (data) -> (data.getKey().equals("payload.card.number")) ? data.withValue("***")
				: data;
		assertThat(new ValueMasker(List.of(cards), true).maskEventFilter("""
				{"any:/card": [{"number": "4111"}, {"number": "4111", "tags": []}]}"""))
			.isEqualTo(Map.of("/card", Map.of("number", "***")));
	}

}
