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
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.workhorse.autoconfigure.internal.properties.WorkhorseProperties.Mapper;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a value arrives, or is refused, whichever of Spring Boot's mappers writes it
 * and whichever reads it.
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
	void finalFieldThatCannotBeReadKeepsItsInitialValue() {
		assertThat(three.read("{\"id\":7,\"rule\":{}}", Priced.class)).extracting("id").isEqualTo(7);
	}

	@Test
	void finalFieldThatCannotBeReadIsRefusedIfAnotherWouldBeLost() {
		String json = "{\"id\":7,\"rule\":{},\"lines\":[\"s3cret\"]}";
		assertThatExceptionOfType(PayloadException.class).isThrownBy(() -> three.read(json, PricedCart.class))
			.withMessageContainingAll("'rule'", "@JsonIgnore")
			.withMessageNotContaining("s3cret");
		assertThat(three.read(json, CuredCart.class)).extracting("lines").isEqualTo(List.of("s3cret"));
	}

	@Test
	void personIsNotAskedForAFinalField() {
		assertThat(three.members(Priced.class)).singleElement().matches((member) -> member.name().equals("id"));
	}

	@Test
	void storedMonthNumberIsReadAsTheMapperCounts() {
		assertThat(three.read("3", Month.class)).isEqualTo(Month.MARCH);
		assertThat(two.read("3", Month.class)).isEqualTo(Month.MARCH);
		assertThat(threeLikeTwo.read("2", Month.class)).isEqualTo(Month.MARCH);
		assertThat(threeLikeTwo.writeEquivalents(Month.APRIL)).contains("3");
		assertThat(two.read("{\"month\":2}", Due.class)).isEqualTo(new Due(Month.MARCH));
		assertThat(three.read("{\"month\":3}", Due.class)).isEqualTo(new Due(Month.MARCH));
	}

	@Test
	void arrayWhoseOrderDependsOnTheJacksonIsRefusedUntilItIsDeclared() {
		String json = two.write(new Point());
		for (PayloadCodec codec : List.of(three, new TwoMappersCodec(two, three, Mapper.JACKSON3))) {
			assertThatExceptionOfType(PayloadException.class).isThrownBy(() -> codec.read(json, Point.class))
				.withMessageContaining("@JsonPropertyOrder");
			assertThat(codec.read(json, OrderedPoint.class)).extracting("y", "x").containsExactly(1, 2);
		}
	}

	@Test
	void arrayThatBothJacksonsOrderAlikeIsRead() {
		assertThat(three.read(two.write(new Pair(1, 2)), Pair.class)).isEqualTo(new Pair(1, 2));
		assertThat(three.read("[3,4]", AlphabeticPoint.class)).extracting("x", "y").containsExactly(3, 4);
		assertThat(threeLikeTwo.read("[3,4]", Point.class)).extracting("y", "x").containsExactly(3, 4);
	}

	@Test
	void propertyThatOnlyJackson2CanSetIsRefusedUntilItHasASetter() {
		Map<String, String> stored = Map.of("'lines'", "{\"lines\":[\"tea\",\"milk\"]}", "'xPosition'",
				"{\"xPosition\":5}");
		stored.forEach((name, json) -> assertThatExceptionOfType(PayloadException.class)
			.isThrownBy(() -> three.read(json, Overlooked.class))
			.withMessageContainingAll(name, "setter", "@JsonProperty"));
		assertThat(three.read(stored.get("'lines'"), Settable.class)).extracting("lines")
			.isEqualTo(List.of("tea", "milk"));
		assertThat(three.read(stored.get("'xPosition'"), Settable.class)).extracting("xPosition").isEqualTo(5);
	}

	@Test
	void collectionWithoutASetterIsReadIfItHasTheStoredElementsAnyway() {
		assertThat(three.read("{\"id\":7,\"lines\":[\"tea\"]}", Overlooked.class)).extracting("id").isEqualTo(7);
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

	@JsonFormat(shape = JsonFormat.Shape.ARRAY)
	static class AlphabeticPoint {

		public int x;

		public int y;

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

	}

	static class PricedCart extends Priced {

		public final List<String> lines = new ArrayList<>();

	}

	static class CuredCart {

		public int id;

		@JsonIgnore
		public final Supplier<String> rule = String::new;

		public final List<String> lines = new ArrayList<>();

	}

	public static class Settable extends Overlooked {

		@JsonProperty("lines")
		public void setLines(List<String> lines) {
			getLines().clear();
			getLines().addAll(lines);
		}

		@Override
		@JsonProperty("xPosition")
		public void setxPosition(int xPosition) {
			super.setxPosition(xPosition);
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
