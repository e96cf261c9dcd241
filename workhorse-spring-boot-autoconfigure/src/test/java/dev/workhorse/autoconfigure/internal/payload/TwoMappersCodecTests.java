package dev.workhorse.autoconfigure.internal.payload;

import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.workhorse.autoconfigure.internal.properties.WorkhorseProperties.Mapper;
import dev.workhorse.internal.json.JsonEquivalence;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class TwoMappersCodecTests {

	private static final String[] JACKSON2 = { "spring.jackson2.property-naming-strategy=SNAKE_CASE",
			"spring.jackson2.serialization.write-dates-as-timestamps=true",
			"spring.jackson2.serialization.write-date-timestamps-as-nanoseconds=false",
			"spring.jackson2.deserialization.read-date-timestamps-as-nanoseconds=false",
			"spring.jackson2.deserialization.read-unknown-enum-values-as-null=true" };

	private static final Visit VISIT = new Visit(7, Instant.parse("2030-01-02T03:04:05Z"), Set.of(DayOfWeek.MONDAY));

	private static final PayloadCodec two = BootMappers.codec(BootMappers.TWO, JACKSON2);

	private static final PayloadCodec three = BootMappers.codec(BootMappers.THREE);

	@ParameterizedTest
	@ValueSource(strings = { "spring.graphql.rsocket.preferred-json-mapper=jackson2",
			"spring.http.codecs.preferred-json-mapper=jackson2",
			"spring.http.converters.preferred-json-mapper=JACKSON2", "spring.rsocket.preferred-mapper=jackson2",
			"spring.websocket.messaging.preferred-json-mapper=jackson2" })
	void preferenceForJackson2FailsTheStartUntilAMapperIsChosen(String preference) {
		BootMappers.BOTH.withPropertyValues(preference)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("workhorse.payload.mapper"));
		assertThat(BootMappers
			.codec(BootMappers.BOTH.withPropertyValues(JACKSON2), preference, "workhorse.payload.mapper=jackson2")
			.write(VISIT)).isEqualTo(two.write(VISIT));
	}

	@ParameterizedTest
	@ValueSource(strings = { "workhorse.payload.mapper=jackson2", "workhorse.payload.mapper=jackson3" })
	void readsAndRecognizesWhatEitherMapperWrote(String property) {
		PayloadCodec both = BootMappers.codec(BootMappers.BOTH.withPropertyValues(JACKSON2), property);
		for (PayloadCodec writer : List.of(two, three)) {
			String stored = writer.write(VISIT);
			assertThat(both.read(stored, Visit.class)).isEqualTo(VISIT);
			assertThat(both.readInOrder(stored, Visit.class)).isEqualTo(VISIT);
			assertThat(both.read(stored, Trimmed.class)).isEqualTo(new Trimmed(VISIT.startsAt(), null));
			assertThat(repeats(both, VISIT, stored)).isTrue();
			assertThat(repeats(both, new Visit(8, VISIT.startsAt(), VISIT.openDays()), stored)).isFalse();
		}
		assertThat(both.write(VISIT))
			.isEqualTo(((property.equals("workhorse.payload.mapper=jackson2")) ? two : three).write(VISIT));
	}

	@Test
	void unknownConstantStillFailsAlthoughTheOtherMapperWouldDropIt() {
		PayloadCodec both = new TwoMappersCodec(two, three, Mapper.JACKSON3);
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> both.read("{\"openDays\":[\"SOMEDAY\"]}", Visit.class));
	}

	@Test
	void deserializerThatNormalizesValuesStillApplies() {
		PayloadCodec upperCase = new Jackson3PayloadCodec(JsonMapper.builder()
			.addModule(new SimpleModule().addDeserializer(String.class, new ValueDeserializer<>() {

				@Override
				public String deserialize(JsonParser parser, DeserializationContext context) {
					return parser.getString().toUpperCase(Locale.ROOT);
				}

			}))
			.build());
		assertThat(
				new TwoMappersCodec(two, upperCase, Mapper.JACKSON3).read("{\"note\":\"a\",\"old\":1}", Trimmed.class))
			.isEqualTo(new Trimmed(null, "A"));
	}

	@Test
	void mapperThatOverlooksAPropertyMakesNoRepeat() {
		ObjectMapper blind = new ObjectMapper();
		blind.configOverride(Note.class).setIgnorals(JsonIgnoreProperties.Value.forIgnoredProperties("text"));
		PayloadCodec both = new TwoMappersCodec(new Jackson2PayloadCodec(blind), three, Mapper.JACKSON3);
		assertThat(repeats(both, new Note(1, "call"), both.write(new Note(1, null)))).isFalse();
	}

	@Test
	void listThatTheChosenMapperOnlyWritesIsReadByTheOther() {
		PayloadCodec both = new TwoMappersCodec(two, three, Mapper.JACKSON3);
		assertThat(both.read("{\"lines\":[\"tea\"]}", Cart.class)).extracting("lines").isEqualTo(List.of("tea"));
		assertThat(both.read("{\"lines\":[\"tea\"],\"removed\":1}", Cart.class)).extracting("lines")
			.isEqualTo(List.of("tea"));
	}

	private static boolean repeats(PayloadCodec codec, Object value, String stored) {
		return new JsonEquivalence(codec).matches(value, codec.write(value), stored);
	}

	/** Only Jackson 2 fills a list through its getter. */
	public static class Cart {

		private final List<String> items = new ArrayList<>();

		public List<String> getLines() {
			return this.items;
		}

	}

	record Visit(long customerId, Instant startsAt, Set<DayOfWeek> openDays) {
	}

	@JsonIgnoreProperties(ignoreUnknown = true)
	record Trimmed(@Nullable Instant startsAt, @Nullable String note) {
	}

	record Note(long id, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String text) {
	}

}
