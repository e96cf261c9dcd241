package dev.workhorse.autoconfigure.internal.payload;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.Queue;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.payload.internal.PayloadTooDeepException;
import dev.workhorse.runtime.Workhorse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.DefaultTyping;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;

import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;
import org.springframework.core.ResolvableTypeProvider;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class Jackson3PayloadCodecTests {

	private final PayloadCodec codec = new Jackson3PayloadCodec(JsonMapper.builder().build());

	@Test
	void writesTheSameJsonAsJackson2() throws Exception {
		Order order = new Order("A-1", new BigDecimal("12.50"), Instant.parse("2030-01-02T03:04:05.123456Z"),
				Duration.ofMinutes(90), Color.DARK_RED, Optional.of("note"), Optional.empty(), null,
				List.of(new Line(1, 2.5)), Map.of("k", 1L << 60));
		ObjectMapper mapper = new ObjectMapper();
		assertThat(mapper.readTree(this.codec.write(order)))
			.isEqualTo(mapper.readTree(new Jackson2PayloadCodec().write(order)));
	}

	@Test
	void readsWhatItWrites() {
		Order order = new Order("A-1", new BigDecimal("12.50"), Instant.parse("2030-01-02T03:04:05.123456Z"),
				Duration.ofMinutes(90), Color.DARK_RED, Optional.of("note"), Optional.empty(), null,
				List.of(new Line(1, 2.5)), Map.of("k", 1L << 60));
		assertThat(this.codec.read(this.codec.write(order), Order.class)).isEqualTo(order);
	}

	@ParameterizedTest
	@ValueSource(strings = { "{\"number\":1,\"price\":2.5,\"prize\":3}", "{\"number\":1}",
			"{\"number\":1.0,\"price\":2.5}" })
	void readsStoredJsonLenientlyAndTypedJsonStrictly(String json) {
		assertThat(this.codec.read(json, Line.class)).isNotNull();
		assertThatExceptionOfType(PayloadException.class).isThrownBy(() -> this.codec.readStrictly(json, Line.class));
		assertThat(this.codec.readStrictly("{\"number\":1,\"price\":2.5}", Line.class)).isEqualTo(new Line(1, 2.5));
	}

	@Test
	void typedNumberIsNoApproval() {
		assertThatExceptionOfType(PayloadException.class).isThrownBy(() -> this.codec.readStrictly("2", Boolean.class));
	}

	@Test
	void readsGenericTypes() {
		assertThat(this.codec.read("[{\"number\":1,\"price\":2.5}]", new ParameterizedTypeReference<List<Line>>() {
		}.getType())).isEqualTo(List.of(new Line(1, 2.5)));
	}

	@Test
	void leavesOutTheTypeThatAnEventTellsSpring() {
		ResolvableTypeProvider event = () -> ResolvableType.forClass(String.class);
		assertThat(this.codec.write(event)).isEqualTo(new Jackson2PayloadCodec().write(event)).isEqualTo("{}");
	}

	@Test
	void writesNumbersThatJsonDoesNotHaveBareSoThatTheyAreRefused() {
		assertThat(this.codec.write(Double.NaN)).isEqualTo("NaN");
		assertThat(this.codec.write(Map.of("a", Float.POSITIVE_INFINITY))).isEqualTo("{\"a\":Infinity}");
	}

	@Test
	void saysThatAPayloadIsTooDeep() {
		List<Object> cycle = new ArrayList<>();
		cycle.add(cycle);
		assertThatExceptionOfType(PayloadTooDeepException.class).isThrownBy(() -> this.codec.write(cycle))
			.withMessageContaining("contains itself");
	}

	@Test
	void refusalOfADeepPayloadNamesTheBoundOfTheMapper() {
		Object payload = 1;
		for (int depth = 0; depth < 500; depth++) {
			payload = List.of(payload);
		}
		assertThat(this.codec.write(payload)).hasSize(1_001);
		Object tooDeep = List.of(payload);
		Queue queue = Workhorse.builder(new SimpleDriverDataSource()).codec(this.codec).build().queue();
		assertThatExceptionOfType(InvalidRequestException.class).isThrownBy(() -> queue.enqueue("deep", tooDeep))
			.withMessageContaining("'payload' must be JSON at most 500 levels deep");
	}

	@Test
	void instantiatesNoTypeThatThePayloadNames() {
		JsonMapper typed = JsonMapper.builder()
			.activateDefaultTyping(BasicPolymorphicTypeValidator.builder().allowIfBaseType(Object.class).build(),
					DefaultTyping.NON_FINAL)
			.build();
		PayloadCodec codec = new Jackson3PayloadCodec(typed);
		assertThat(codec.write(Map.of("a", 1))).isEqualTo("{\"a\":1}");
		assertThat(codec.read("[\"java.util.ArrayList\",[]]", Object.class))
			.isEqualTo(List.of("java.util.ArrayList", List.of()));
	}

	@Test
	void writesAndReadsTreesOfBothJacksons() throws Exception {
		String json = "{\"a\":[1,null]}";
		JsonNode tree = new ObjectMapper().readTree(json);
		assertThat(this.codec.write(tree)).isEqualTo(json);
		assertThat(this.codec.read(json, JsonNode.class)).isEqualTo(tree);
		tools.jackson.databind.JsonNode tree3 = JsonMapper.shared().readTree(json);
		assertThat(this.codec.write(tree3)).isEqualTo(json);
		assertThat(this.codec.read(json, tools.jackson.databind.JsonNode.class)).isEqualTo(tree3);
	}

	@Test
	void findsTheModulesForTreesWhateverThreadWritesTheFirst() {
		JsonNode tree = new ObjectMapper().createObjectNode().putPOJO("at", Instant.EPOCH);
		Thread thread = Thread.currentThread();
		ClassLoader own = thread.getContextClassLoader();
		thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
		try {
			assertThat(this.codec.write(tree)).isEqualTo("{\"at\":\"1970-01-01T00:00:00Z\"}");
			assertThat(thread.getContextClassLoader()).isSameAs(ClassLoader.getPlatformClassLoader());
		}
		finally {
			thread.setContextClassLoader(own);
		}
	}

	@Test
	void saysWhatItCannotReadWithoutTheValue() {
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> this.codec.read("{\"number\":{}}", Line.class))
			.withMessageContaining("Cannot read the payload as " + Line.class.getTypeName());
	}

	@Test
	void readsWhatOtherVersionsOfATypeWroteWhateverTheApplicationsMapperDoes() {
		JsonMapper strict = JsonMapper.builder()
			.enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
					DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
					DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
			.build();
		for (PayloadCodec codec : List.of(this.codec, new Jackson3PayloadCodec(strict))) {
			assertThat(codec.read("{\"id\":\"A-1\"}", Grown.class)).isEqualTo(new Grown("A-1", false, 0, null));
			assertThat(codec.read("{\"number\":1,\"price\":2,\"removed\":{\"a\":1}}", Line.class))
				.isEqualTo(new Line(1, 2));
		}
	}

	@Test
	void leavesTheApplicationsMapperAsItIs() {
		JsonMapper mapper = JsonMapper.builder().build();
		new Jackson3PayloadCodec(mapper);
		assertThat(mapper.writeValueAsString(Double.NaN)).isEqualTo("\"NaN\"");
		assertThat(mapper.isEnabled(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)).isTrue();
	}

	record Order(String id, BigDecimal price, Instant at, Duration within, Color color, Optional<String> note,
			Optional<String> other, String absent, List<Line> lines, Map<String, Long> sizes) {

	}

	record Grown(String id, boolean express, int copies, List<Line> lines) {

	}

	record Line(int number, double price) {

	}

	enum Color {

		DARK_RED

	}

}
