package dev.workhorse.autoconfigure.internal.payload;

import java.time.Month;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.workhorse.payload.PayloadCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a value arrives, or its loss is named, whichever of Spring Boot's mappers
 * writes it and whichever reads it.
 */
@ExtendWith(OutputCaptureExtension.class)
class JacksonDefaultsTests {

	private static final PayloadCodec two = BootMappers.codec(BootMappers.TWO,
			"spring.jackson2.deserialization.read-unknown-enum-values-as-null=true",
			"spring.jackson2.deserialization.read-unknown-enum-values-using-default-value=true");

	private static final PayloadCodec three = BootMappers.codec(BootMappers.THREE,
			"spring.jackson.datatype.enum.read-unknown-enum-values-as-null=true",
			"spring.jackson.datatype.enum.read-unknown-enum-values-using-default-value=true");

	private static final PayloadCodec threeLikeTwo = BootMappers.codec(BootMappers.THREE,
			"spring.jackson.use-jackson2-defaults=true");

	static List<Object> values() {
		return List.of(new Basket("ada", List.of("tea")), Speed.NEXT_DAY, Size.EXTRA_LARGE, Level.LOW,
				new Enums(Map.of(Speed.NEXT_DAY, Size.EXTRA_LARGE), Map.of(Size.EXTRA_LARGE, Level.LOW),
						EnumSet.of(Speed.NEXT_DAY)),
				Link.to("https://example.com"), Locale.forLanguageTag("en-US-u-ca-buddhist"),
				Locale.forLanguageTag("sr-Latn-RS-u-nu-latn"), Locale.forLanguageTag("und-DE"),
				Locale.forLanguageTag("en-x-shop"), Locale.forLanguageTag("de-1996"),
				new Titles(Map.of(Locale.forLanguageTag("zh-Hant-TW"), "tea")));
	}

	@ParameterizedTest
	@MethodSource("values")
	void valueArrivesWithoutAWarning(Object value, CapturedOutput output) {
		for (PayloadCodec writer : List.of(two, three, threeLikeTwo)) {
			String json = writer.write(value);
			assertThat(List.of(two, three, threeLikeTwo))
				.allSatisfy((reader) -> assertThat(reader.read(json, value.getClass())).as(json)
					.usingRecursiveComparison()
					.isEqualTo(value));
		}
		assertThat(output).doesNotContain("WARN");
	}

	@Test
	void unknownConstantsAndDeclaredNamesAreReadAsTheMapperSays() {
		for (PayloadCodec codec : List.of(two, three)) {
			assertThat(codec.read("\"SLOW\"", Speed.class)).isNull();
			assertThat(codec.read("\"SMALL\"", Size.class)).isEqualTo(Size.OTHER);
			assertThat(codec.read("\"LEFT\"", Crossed.class)).isEqualTo(Crossed.RIGHT);
		}
	}

	@Test
	void finalFieldThatCannotBeReadKeepsItsInitialValue(CapturedOutput output) {
		for (int i = 0; i < 2; i++) {
			assertThat(three.read("{\"id\":7,\"rule\":{}}", Priced.class)).usingRecursiveComparison()
				.comparingOnlyFields("id")
				.isEqualTo(Priced.of(7));
		}
		assertThat(output).containsOnlyOnce("Ignored the final fields").contains("Priced", "'rule'");
	}

	@Test
	void personIsNotAskedForAFinalField() {
		assertThat(three.members(Priced.class)).singleElement().matches((member) -> member.name().equals("id"));
	}

	@Test
	void monthThatCountsFromZeroIsStoredAsBeforeAndReported(CapturedOutput output) {
		assertThat(three.write(Month.MARCH)).isEqualTo("3");
		PayloadCodec cured = new Jackson3PayloadCodec(JsonMapper.builderWithJackson2Defaults()
			.addModule(new SimpleModule().addSerializer(Month.class, ToStringSerializer.instance))
			.build());
		assertThat(two.read(cured.write(Month.MARCH), Month.class)).isEqualTo(Month.MARCH);
		assertThat(cured.read("2", Month.class)).isEqualTo(Month.MARCH);
		assertThat(output).doesNotContain("WARN");

		assertThat(threeLikeTwo.write(Month.MARCH)).isEqualTo("2");
		assertThat(threeLikeTwo.writeEquivalents(Month.APRIL)).contains("3");
		assertThat(output).containsOnlyOnce("read March as February").contains("ToStringSerializer");
	}

	@Test
	void monthWithANumericShapeIsReported(CapturedOutput output) {
		three.read(two.write(new Due(Month.MARCH)), Due.class);
		assertThat(output).containsOnlyOnce("'month' of " + Due.class.getName());
	}

	@Test
	void arrayWithoutADeclaredOrderIsReported(CapturedOutput output) {
		assertThat(three.read(two.write(new Pair(1, 2)), Pair.class)).isEqualTo(new Pair(1, 2));
		assertThat(three.read(two.write(new OrderedPoint()), OrderedPoint.class)).usingRecursiveComparison()
			.isEqualTo(new OrderedPoint());
		assertThat(output).doesNotContain("WARN");
		three.read(two.write(new Point()), Point.class);
		assertThat(output).containsOnlyOnce(Point.class.getName() + " is stored as an array");
	}

	@Test
	void propertyThatOnlyJackson2CanReadIsReported(CapturedOutput output) {
		three.read(two.write(new Overlooked()), Overlooked.class);
		assertThat(output).containsOnlyOnce("'lines' of " + Overlooked.class.getName())
			.containsOnlyOnce("'xPosition', because Jackson does not read that field");
	}

	enum Speed {

		NEXT_DAY;

		@Override
		public String toString() {
			return "next day";
		}

	}

	enum Size {

		EXTRA_LARGE, @JsonEnumDefaultValue
		OTHER;

		@Override
		public String toString() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

	enum Level {

		LOW, HIGH;

		@Override
		public String toString() {
			return (this == LOW) ? "1" : "2";
		}

	}

	enum Crossed {

		@JsonProperty("RIGHT")
		LEFT, @JsonProperty("LEFT")
		RIGHT

	}

	record Enums(Map<Speed, Size> sizes, Map<Size, Level> levels, EnumSet<Speed> speeds) {
	}

	record Titles(Map<Locale, String> titles) {
	}

	record Due(@JsonFormat(shape = JsonFormat.Shape.NUMBER) Month month) {
	}

	@JsonFormat(shape = JsonFormat.Shape.ARRAY)
	record Pair(int y, int x) {
	}

	@JsonFormat(shape = JsonFormat.Shape.ARRAY)
	static class Point {

		public int y = 1;

		public int x = 2;

	}

	@JsonPropertyOrder({ "y", "x" })
	static class OrderedPoint extends Point {

	}

	public static class Basket {

		public final String owner;

		private final List<String> items = new ArrayList<>();

		Basket() {
			this("", List.of());
		}

		private Basket(String owner, List<String> items) {
			this.owner = owner;
			this.items.addAll(items);
		}

		public List<String> getItems() {
			return this.items;
		}

	}

	public static class Link {

		private String address = "";

		static Link to(String address) {
			Link link = new Link();
			link.setURL(address);
			return link;
		}

		public String getURL() {
			return this.address;
		}

		public void setURL(String address) {
			this.address = address;
		}

	}

	static class Priced {

		public int id;

		public final Supplier<String> rule = String::new;

		static Priced of(int id) {
			Priced priced = new Priced();
			priced.id = id;
			return priced;
		}

	}

	public static class Overlooked {

		public int id;

		private final List<String> content = new ArrayList<>(List.of("tea"));

		private int xPosition = 1;

		public List<String> getLines() {
			return this.content;
		}

		public int getxPosition() {
			return this.xPosition;
		}

		public void setxPosition(int xPosition) {
			this.xPosition = xPosition;
		}

	}

}
