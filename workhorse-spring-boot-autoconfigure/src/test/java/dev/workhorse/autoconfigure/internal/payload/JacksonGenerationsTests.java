package dev.workhorse.autoconfigure.internal.payload;

import java.sql.Timestamp;
import java.time.Instant;
import java.time.Month;
import java.time.Year;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.workhorse.internal.json.JsonEquivalence;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the values that Jackson 2 and 3 write differently by default.
 */
class JacksonGenerationsTests {

	private static final PayloadCodec two = new Jackson2PayloadCodec();

	private static final PayloadCodec three = new Jackson3PayloadCodec(new JsonMapper());

	static List<Arguments> valueAndNeighbour() {
		Instant time = Instant.parse("2030-01-02T03:04:05.120Z");
		Instant later = time.plusMillis(1);
		return List.of(Arguments.of(ChronoUnit.DAYS, ChronoUnit.HOURS), Arguments.of(Month.MARCH, Month.APRIL),
				Arguments.of(Month.DECEMBER, Month.NOVEMBER), Arguments.of(Year.of(2030), Year.of(2031)),
				Arguments.of(Locale.US, Locale.UK),
				Arguments.of(Locale.forLanguageTag("zh-Hant-TW"), Locale.forLanguageTag("zh-Hans-TW")),
				Arguments.of(Date.from(time), Date.from(later)),
				Arguments.of(Timestamp.from(time), Timestamp.from(later)),
				Arguments.of(new Nested(Map.of(ChronoUnit.DAYS, List.of(Month.MAY)), time, Locale.ROOT),
						new Nested(Map.of(ChronoUnit.DAYS, List.of(Month.JUNE)), time, Locale.ROOT)));
	}

	@ParameterizedTest
	@MethodSource("valueAndNeighbour")
	void eachReadsWhatTheOtherWrote(Object value) {
		assertThat(two.read(three.write(value), value.getClass())).isEqualTo(value);
		assertThat(three.read(two.write(value), value.getClass())).isEqualTo(value);
	}

	@ParameterizedTest
	@MethodSource("valueAndNeighbour")
	void eachRecognisesARepeatOfWhatTheOtherWrote(Object value, Object neighbour) {
		assertThat(two.write(value)).isNotEqualTo(three.write(value));
		assertThat(repeats(two, value, three.write(value))).as("on Jackson 2").isTrue();
		assertThat(repeats(three, value, two.write(value))).as("on Jackson 3").isTrue();
		for (String stored : List.of(two.write(neighbour), three.write(neighbour))) {
			assertThat(repeats(two, value, stored)).isFalse();
			assertThat(repeats(three, value, stored)).isFalse();
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void readingTheOthersFormIsLoggedOnceForEachType(CapturedOutput output) {
		PayloadCodec reader = new Jackson2PayloadCodec();
		List<Object> values = List.of(Month.MARCH, Month.APRIL, ChronoUnit.DAYS, ChronoUnit.HOURS,
				Locale.forLanguageTag("zh-Hant-TW"));
		values.forEach((value) -> reader.read(two.write(value), value.getClass()));
		assertThat(output).doesNotContain("other Jackson");
		values.forEach((value) -> reader.read(three.write(value), value.getClass()));
		assertThat(values)
			.allSatisfy((value) -> assertThat(output).containsOnlyOnce("Read a stored " + value.getClass().getName()));
	}

	@Test
	void sqlDateIsRecognised() {
		java.sql.Date day = java.sql.Date.valueOf("2030-01-02");
		assertThat(repeats(two, day, three.write(day))).isTrue();
		assertThat(repeats(three, day, two.write(day))).isTrue();
	}

	@Test
	void monthsThatJackson2WritesAsNumbersStillCountFromZero() {
		PayloadCodec indexes = new Jackson2PayloadCodec(
				new ObjectMapper().enable(SerializationFeature.WRITE_ENUMS_USING_INDEX));
		assertThat(indexes.read(indexes.write(Month.MARCH), Month.class)).isEqualTo(Month.MARCH);
		assertThat(repeats(indexes, Month.MARCH, indexes.write(Month.APRIL))).isFalse();

		Indexed march = new Indexed(Month.MARCH, List.of(Month.MARCH));
		assertThat(two.read(two.write(march), Indexed.class)).isEqualTo(march);
		assertThat(repeats(two, march, two.write(new Indexed(Month.APRIL, List.of(Month.APRIL))))).isFalse();
	}

	private static boolean repeats(PayloadCodec codec, Object value, String stored) {
		return new JsonEquivalence(codec).matches(value, codec.write(value), stored);
	}

	record Nested(Map<ChronoUnit, List<Month>> months, Instant time, Locale locale) {

	}

	record Indexed(@JsonFormat(shape = JsonFormat.Shape.NUMBER) Month month,
			@JsonFormat(shape = JsonFormat.Shape.NUMBER) List<Month> months) {

	}

}
