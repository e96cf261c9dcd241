package dev.workhorse.autoconfigure.internal.payload;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.payload.PayloadMember;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

/**
 * Both Jackson generations describe and read a typed answer in the same way.
 */
class JacksonMembersTests {

	static Stream<PayloadCodec> codecs() {
		return Stream.of(
				new Jackson3PayloadCodec(
						JsonMapper.builder().propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE).build()),
				new Jackson2PayloadCodec(com.fasterxml.jackson.databind.json.JsonMapper.builder()
					.findAndAddModules()
					.propertyNamingStrategy(com.fasterxml.jackson.databind.PropertyNamingStrategies.SNAKE_CASE)
					.build()));
	}

	@ParameterizedTest
	@MethodSource("codecs")
	void listsTheMembersThatTheMapperReads(PayloadCodec codec) {
		assertThat(codec.members(Review.class))
			.extracting(PayloadMember::name, PayloadMember::fieldName, (member) -> member.type().getTypeName(),
					PayloadMember::isRequired, PayloadMember::aliases, PayloadMember::description)
			.containsExactlyInAnyOrder(tuple("ok", "approved", "boolean", true, List.of(), null),
					tuple("order_lines", "orderLines", "java.util.List<java.lang.Integer>", false, List.of("lines"),
							"Which lines"),
					tuple("pay_on", "payOn", "java.lang.String", false, List.of(), "dd.MM.yyyy"));
	}

	@ParameterizedTest
	@MethodSource("codecs")
	void listsNoMembersUnlessTheyAreFixed(PayloadCodec codec) {
		assertThat(List.of(Code.class, Shape.class, Flat.class, LocalDate.class))
			.allSatisfy((type) -> assertThat(codec.members(type)).as(type.getName()).isNull());
	}

	@ParameterizedTest
	@MethodSource("codecs")
	void typedNumberIsNotADate(PayloadCodec codec) {
		assertThat(codec.read("1", LocalDate.class)).isEqualTo(LocalDate.of(1970, 1, 2));
		assertThatExceptionOfType(PayloadException.class).isThrownBy(() -> codec.readStrictly("1", LocalDate.class));
	}

	record Review(@JsonProperty(value = "ok", required = true) boolean approved,
			@JsonAlias("lines") @JsonPropertyDescription("Which lines") List<Integer> orderLines,
			@JsonFormat(pattern = "dd.MM.yyyy") LocalDate payOn, @JsonIgnore String internal) {
	}

	record Code(@JsonValue String text) {

		@JsonCreator
		Code {
		}

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes(@JsonSubTypes.Type(Circle.class))
	interface Shape {

	}

	record Circle(int radius) implements Shape {
	}

	static class Flat {

		@JsonUnwrapped
		public Review review;

	}

}
