package dev.workhorse.autoconfigure.internal.payload;

import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.OptBoolean;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.core.ResolvableType;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

class WholeNumbersTests {

	private static final List<PayloadCodec> codecs = List.of(BootMappers.codec(BootMappers.TWO),
			BootMappers.codec(BootMappers.THREE));

	static Stream<Arguments> places() {
		return Stream.of(Arguments.of("%s", long.class), Arguments.of("%s", Integer.class),
				Arguments.of("%s", short.class), Arguments.of("%s", Byte.class), Arguments.of("%s", BigInteger.class),
				Arguments.of("[1,%s]", int[].class), Arguments.of("[[%s]]", long[][].class),
				Arguments.of("[%s]", Long[].class), Arguments.of("%s", generic(Optional.class, Long.class)),
				Arguments.of("%s", OptionalInt.class), Arguments.of("%s", OptionalLong.class),
				Arguments.of("%s", AtomicInteger.class), Arguments.of("%s", AtomicLong.class),
				Arguments.of("[%s]", generic(List.class, Long.class)),
				Arguments.of("{\"a\":%s}", generic(Map.class, String.class, Integer.class)),
				Arguments.of("{\"amount\":%s,\"tip\":1.50}", Card.class),
				Arguments.of("{\"amount\":%s,\"kind\":\"card\",\"tip\":1.50}", Payment.class));
	}

	private static Type generic(Class<?> type, Class<?>... arguments) {
		return ResolvableType.forClassWithGenerics(type, arguments).getType();
	}

	@ParameterizedTest
	@MethodSource("places")
	void fractionIsRefused(String json, Type type) {
		for (PayloadCodec codec : codecs) {
			for (String number : List.of("12.99", "-0.5", "12.00000000000000000001", "1e-3")) {
				assertThatExceptionOfType(PayloadException.class).as(number)
					.isThrownBy(() -> codec.read(json.formatted(number), type))
					.withMessageContaining("has a fraction");
			}
		}
	}

	@ParameterizedTest
	@MethodSource("places")
	void decimalWithoutAFractionIsRead(String json, Type type) {
		for (PayloadCodec codec : codecs) {
			String whole = codec.write(codec.read(json.formatted("12"), type));
			assertThat(whole).contains("12");
			assertThat(List.of("12.00", "1.2e1")).map((number) -> codec.write(codec.read(json.formatted(number), type)))
				.containsOnly(whole);
		}
	}

	static Stream<Arguments> placesOfALong() {
		return Stream.of(Arguments.of("%s", long.class), Arguments.of("%s", Long.class),
				Arguments.of("%s", OptionalLong.class), Arguments.of("[1,%s]", long[].class),
				Arguments.of("{\"amount\":%s,\"kind\":\"card\"}", Payment.class));
	}

	@ParameterizedTest
	@MethodSource("placesOfALong")
	void largeDecimalIsReadExactlyOrRefused(String json, Type type) {
		for (PayloadCodec codec : codecs) {
			for (String number : List.of("9007199254740993", "-1234567890123456789", "9223372036854775807")) {
				assertThat(codec.write(codec.read(json.formatted(number + ".00"), type))).contains(number);
			}
			assertThatExceptionOfType(PayloadException.class)
				.isThrownBy(() -> codec.read(json.formatted("1e30"), type));
			assertThatRuntimeException().isThrownBy(() -> codec.read(json.formatted("9223372036854775808.0"), type));
		}
	}

	@Test
	void missingOrNullOptionalIsEmpty() {
		for (PayloadCodec codec : codecs) {
			assertThat(List.of("{}", "{\"limit\":null}")).map((json) -> codec.read(json, Quota.class))
				.containsOnly(new Quota(OptionalLong.empty()));
		}
	}

	record Quota(OptionalLong limit) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind", requireTypeIdForSubtypes = OptBoolean.FALSE)
	@JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
	interface Payment {

	}

	record Card(long amount, BigDecimal tip) implements Payment {
	}

}
