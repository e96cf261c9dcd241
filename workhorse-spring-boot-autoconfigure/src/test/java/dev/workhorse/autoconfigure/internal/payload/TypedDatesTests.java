package dev.workhorse.autoconfigure.internal.payload;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.OptBoolean;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.datatype.jsr310.deser.LocalDateDeserializer;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Both Jackson generations refuse a typed date that they would read as another one.
 */
class TypedDatesTests {

	private static final List<PayloadCodec> codecs = List.of(new Jackson3PayloadCodec(JsonMapper.builder().build()),
			new Jackson2PayloadCodec());

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			day      | "31.02.2030"
			day      | "29.02.2030"
			day      | "31.04.2030"
			days     | ["31.01.2030", "30.02.2030"]
			named    | "31.02.2030"
			compact  | "20300231"
			local    | "31.02.2030 14:30"
			offset   | "31.02.2030 23:30 -05:00"
			date     | "2030-31-01"
			date     | "2030-02-31T10:00:00Z"
			date     | "20300131"
			date     | 20300131
			calendar | "2030-31-01"
			sql      | "2030-02-30"
			legacy   | "31.02.2030"
			legacy   | "01.31.2030"
			legacy   | "31.01.30"
			legacy   | "31.01.2030 14:30"
			clock    | "2030-01-31 25:30"
			isoDay   | "2030-02-31T14:30:00Z"
			isoDay   | "2030-01-31Tomorrow"
			isoTime  | "2030-01-31T14:30:00+02:00"
			berlin   | "2030-01-14T23:00:00.000Z"
			berlin   | "2030-01-14T25:00:00.000Z"
			newYork  | "2030-01-15T03:00:00+0000"
			zone     | "Europe/Pariss"
			""")
	void dateThatWouldBeMisreadIsRefused(String member, String value) {
		String json = "{\"%s\": %s}".formatted(member, value);
		assertThat(codecs).allSatisfy((codec) -> {
			assertThat(codec.read(json, Dates.class)).as("what is stored stays readable").isNotNull();
			assertThatExceptionOfType(PayloadException.class).isThrownBy(() -> codec.readStrictly(json, Dates.class))
				.satisfies((ex) -> assertThat(ex.path()).startsWith(member));
		});
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			day      | "28.02.2030"
			day      | "29.02.2032"
			day      | "31.01.2031"
			day      | [2030, 1, 31]
			days     | ["30.04.2029"]
			named    | "31.01.2030"
			compact  | "20300131"
			local    | "30.04.2030 14:30"
			local    | "28.02.2030 24:00"
			dayOf    | "28.02.2030 14:30"
			offset   | "31.01.2030 23:30 -05:00"
			date     | "2030-01-31"
			date     | "2030-01-31T10:00:00.123+02:00"
			date     | "Thu, 31 Jan 2030 10:00:00 GMT"
			date     | 1896048000000
			date     | 86400000
			calendar | "2030-01-31"
			sql      | "2030-01-31"
			legacy   | "1.2.2030"
			legacy   | "31.01.2030 00:00"
			legacy   | 1896048000000
			clock    | "2030-01-31 14:30"
			lenient  | "32.01.2030"
			zone     | "Europe/Paris"
			zone     | "GMT"
			""")
	void otherDatesAreReadAsStoredOnesAre(String member, String value) {
		String json = "{\"%s\": %s}".formatted(member, value);
		assertThat(codecs).allSatisfy(
				(codec) -> assertThat(codec.readStrictly(json, Dates.class)).isEqualTo(codec.read(json, Dates.class)));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			isoDay      | 2030-01-31T14:30:15.123Z  | 2030-01-31
			isoDay      | 2030-01-31T23:30:00-05:00 | 2030-01-31
			isoDay      | 2030-01-31T14:30:15+0100  | 2030-01-31
			isoDay      | 2030-01-31T14:30          | 2030-01-31
			berlin      | 2030-01-14T22:59:59.999Z  | 2030-01-14
			berlin      | 2030-01-15T00:00:00+01:00 | 2030-01-15
			berlin      | 2030-01-14T23:30          | 2030-01-14
			newYork     | 2030-01-15T05:00:00.000Z  | 2030-01-15
			newYork     | 2030-01-15T00:00:00.000Z  | 2030-01-15
			newYork     | 2030-01-15T00:00:00+01:00 | 2030-01-15
			isoCalendar | 2030-01-31T14:30:15Z      | 2030-01-31
			isoTime     | 2030-01-31T14:30:15.123Z  | 2030-01-31T14:30
			""")
	void wholeIsoTimeIsCutToThePattern(String member, String whole, String cut) {
		assertThat(codecs)
			.allSatisfy((codec) -> assertThat(codec.readStrictly(codec.write(Map.of(member, whole)), Dates.class))
				.isEqualTo(codec.read(codec.write(Map.of(member, cut)), Dates.class)));
	}

	@Test
	void patternWithMinutesIgnoresATrailingZ() {
		String json = """
				{"inBerlin": "2030-01-31T14:30:00Z", "instant": "2030-01-31T14:30:00Z"}""";
		assertThat(codecs).allSatisfy((codec) -> assertThat(codec.readStrictly(json, Times.class)).isEqualTo(
				new Times(Date.from(Instant.parse("2030-01-31T13:30:00Z")), Instant.parse("2030-01-31T14:30:00Z"))));
	}

	@Test
	void zoneOfTheMapperAppliesUnlessTheMemberHasOne() {
		TimeZone berlin = TimeZone.getTimeZone("Europe/Berlin");
		List<PayloadCodec> inBerlin = List.of(
				new Jackson3PayloadCodec(JsonMapper.builder().defaultTimeZone(berlin).build()),
				new Jackson2PayloadCodec(new ObjectMapper().findAndRegisterModules().setTimeZone(berlin)));
		String json = "{\"%s\": \"2030-01-14T23:00:00.000Z\"}";
		assertThat(inBerlin).allSatisfy((codec) -> {
			assertThatExceptionOfType(PayloadException.class)
				.isThrownBy(() -> codec.readStrictly(json.formatted("isoDay"), Dates.class));
			assertThat(codec.readStrictly(json.formatted("newYork"), Dates.class)).isNotNull();
		});
	}

	@Test
	void formatterOfTheApplicationIsCheckedToo() {
		PayloadCodec codec = new Jackson3PayloadCodec(JsonMapper.builder()
			.addModule(new SimpleModule().addDeserializer(LocalDate.class,
					new tools.jackson.databind.ext.javatime.deser.LocalDateDeserializer(
							DateTimeFormatter.ofPattern("MM/dd/yyyy"))))
			.build());
		assertThat(codec.readStrictly("\"04/30/2030\"", LocalDate.class)).isEqualTo(LocalDate.of(2030, 4, 30));
		assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> codec.readStrictly("\"04/31/2030\"", LocalDate.class));
	}

	record Times(@JsonFormat(pattern = "yyyy-MM-dd'T'HH:mm", timezone = "Europe/Berlin") Date inBerlin,
			Instant instant) {
	}

	record Dates(@JsonFormat(pattern = "dd.MM.yyyy") LocalDate day,
			@JsonFormat(pattern = "dd.MM.yyyy") List<LocalDate> days,
			@JsonFormat(pattern = "dd.MM.yyyy") @JsonDeserialize(
					using = tools.jackson.databind.ext.javatime.deser.LocalDateDeserializer.class) @com.fasterxml.jackson.databind.annotation.JsonDeserialize(
							using = LocalDateDeserializer.class) LocalDate named,
			@JsonFormat(pattern = "yyyyMMdd") LocalDate compact,
			@JsonFormat(pattern = "dd.MM.yyyy HH:mm") LocalDateTime local,
			@JsonFormat(pattern = "dd.MM.yyyy HH:mm") LocalDate dayOf,
			@JsonFormat(pattern = "dd.MM.yyyy HH:mm XXX") OffsetDateTime offset, Date date, Calendar calendar,
			java.sql.Date sql, @JsonFormat(pattern = "dd.MM.yyyy") Date legacy,
			@JsonFormat(pattern = "yyyy-MM-dd hh:mm") Date clock, @JsonFormat(pattern = "yyyy-MM-dd") Date isoDay,
			@JsonFormat(pattern = "yyyy-MM-dd") Calendar isoCalendar,
			@JsonFormat(pattern = "yyyy-MM-dd", timezone = "Europe/Berlin") Date berlin,
			@JsonFormat(pattern = "yyyy-MM-dd", timezone = "America/New_York") Calendar newYork,
			@JsonFormat(pattern = "yyyy-MM-dd'T'HH:mm") Date isoTime,
			@JsonFormat(pattern = "dd.MM.yyyy", lenient = OptBoolean.TRUE) Date lenient, TimeZone zone) {
	}

}
