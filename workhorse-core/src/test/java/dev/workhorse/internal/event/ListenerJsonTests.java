package dev.workhorse.internal.event;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.workhorse.internal.api.DurableListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.core.ResolvableType;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ListenerJson}.
 */
class ListenerJsonTests {

	private static final String STORED = """
			{"event":{"class":"java.util.List","arguments":[{"extends":{"class":"java.lang.Number"}}]},\
			"queue":"mail","polymorphic":true}""";

	static List<ResolvableType> types() {
		return Stream.of(Events.class.getMethods())
			.map((method) -> ResolvableType.forType(method.getGenericReturnType()))
			.toList();
	}

	@ParameterizedTest
	@MethodSource("types")
	void storedListenerMatchesTheSameEvents(ResolvableType listened) {
		String json = ListenerJson.write(new DurableListener(listened, "type", "default", false));
		ResolvableType stored = ListenerJson.read("type", json, null).orElseThrow().event();
		for (ResolvableType event : types()) {
			assertThat(stored.isAssignableFrom(event)).as("%s", event).isEqualTo(listened.isAssignableFrom(event));
		}
	}

	@Test
	void storedFormStaysTheSame() {
		DurableListener listener = ListenerJson.read("type", STORED, null).orElseThrow();
		assertThat(listener.queue()).isEqualTo("mail");
		assertThat(listener.polymorphic()).isTrue();
		assertThat(ListenerJson.write(listener)).isEqualTo(STORED);
	}

	@Test
	void listenerForAClassThatThisNodeLacksIsSkipped() {
		assertThat(ListenerJson.read("type", STORED.replace("java.util.List", "com.example.Gone"), null)).isEmpty();
	}

	@Test
	void classThatHasLostItsTypeParameterStillMatches() {
		assertThat(ListenerJson.read("type", STORED.replace("java.util.List", "java.lang.String"), null))
			.hasValueSatisfying((listener) -> assertThat(listener.event().isAssignableFrom(String.class)).isTrue());
	}

	interface Events {

		String text();

		CharSequence supertype();

		int[] array();

		@SuppressWarnings("rawtypes")
		List raw();

		List<?> any();

		List<String> texts();

		List<Integer> integers();

		List<Number> numbers();

		List<? extends Number> upperBound();

		List<? super Integer> lowerBound();

		<T extends Number> List<T> variable();

		List<List<String>> nested();

		List<? extends List<? extends Number>> nestedBounds();

		List<List<Integer>> nestedIntegers();

		Map<String, Integer> map();

		Map<String, ?> partlyOpen();

	}

}
