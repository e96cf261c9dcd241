package dev.workhorse.autoconfigure.internal.payload;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.TreeSet;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.workhorse.internal.json.JsonEquivalence;
import dev.workhorse.internal.storeddata.OffsetTimes;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.core.ParameterizedTypeReference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that both Jacksons carry a payload as it was given, or refuse it.
 */
@ParameterizedClass
@ValueSource(ints = { 2, 3 })
class PayloadRoundTripTests {

	private final int jackson;

	private final PayloadCodec codec;

	private final StoredValues stored;

	PayloadRoundTripTests(int jackson) {
		this.jackson = jackson;
		this.codec = (jackson == 2) ? new Jackson2PayloadCodec() : new Jackson3PayloadCodec(new JsonMapper());
		this.stored = new StoredValues(this.codec);
	}

	@Test
	void offsetIsKept() {
		assertArrives(OffsetDateTime.parse("2027-01-01T00:30+01:00"), new ParameterizedTypeReference<OffsetDateTime>() {
		});
		assertArrives(ZonedDateTime.parse("2027-01-01T00:30+01:00"), new ParameterizedTypeReference<ZonedDateTime>() {
		});
	}

	@Test
	void timeZoneOfTheApplicationsMapperStillApplies() {
		TimeZone zone = TimeZone.getTimeZone("Asia/Tokyo");
		PayloadCodec zoned = (this.jackson == 2)
				? new Jackson2PayloadCodec(new ObjectMapper().findAndRegisterModules().setTimeZone(zone))
				: new Jackson3PayloadCodec(JsonMapper.builder().defaultTimeZone(zone).build());
		assertThat(zoned.read("\"2027-01-01T00:30:00Z\"", ZonedDateTime.class))
			.hasToString("2027-01-01T09:30+09:00[Asia/Tokyo]");
	}

	@Test
	void subtypesArriveInGenericContainers() {
		List<Shape> shapes = List.of(new Circle(1), new Square(1), new Dot(),
				new Group(List.of(new Group(List.of(new Dot())))));
		assertArrives(shapes, new ParameterizedTypeReference<List<Shape>>() {
		});
		assertArrives(Map.of("a", shapes), new ParameterizedTypeReference<Map<String, List<Shape>>>() {
		});
		assertArrives(new Envelope<>(new Dot(), shapes), new ParameterizedTypeReference<Envelope<Shape>>() {
		});
	}

	@Test
	void untypedReaderGetsNoAddedTypeIds() throws IOException {
		String json = this.codec.write(List.of(new Circle(1), new Dot()));
		assertThat(this.codec.read(json, new ParameterizedTypeReference<List<Map<String, Long>>>() {
		}.getType())).isEqualTo(List.of(Map.of("size", 1L), Map.of()));
		// declared type ids stay, and so does text that quotes an added one
		List<Object> mixed = List.of(new Group(List.of(new Dot())), json, Map.of(json, 1), "@workhorse:kind");
		ObjectMapper plain = new ObjectMapper();
		assertThat(this.codec.read(this.codec.write(mixed), Object.class))
			.isEqualTo(plain.readValue(plain.writeValueAsString(mixed), Object.class));
	}

	@Test
	void subtypeDoesNotTurnIntoTheDefaultOne() {
		assertThat(this.codec.read(this.codec.write(Map.of("pets", List.of(new Dog(1)))), Home.class))
			.isEqualTo(new Home(List.of(new Dog(1))));
	}

	@Test
	void typePropertyThatAClassWritesItselfIsNotAdded() {
		assertThat(this.codec.write(List.of(new Cat("cat")))).isEqualTo("[{\"kind\":\"cat\"}]");
	}

	@Test
	void untypedDecimalKeepsItsDigits() {
		BigDecimal amount = new BigDecimal("12345678901234567.89");
		this.stored.assertArrives(new Untyped(List.of(0.1 + 0.2, 1, 1L << 40)));
		this.stored.assertArrives(new Untyped(amount));
		this.stored.assertArrives(new Untyped(List.of(Map.of("total", amount))));
	}

	@Test
	void deepestJsonIsReadableUntyped() {
		assertThat(this.codec.read("{\"a\":".repeat(1_000) + "1" + "}".repeat(1_000), Object.class))
			.isInstanceOf(Map.class);
	}

	@Test
	void declaredTypesAreWrittenAsJacksonWritesThem() throws IOException {
		for (Object value : List.of(new Circle(1), new Group(List.of(new Dot())), new Untyped(new Circle(1)))) {
			assertThat(this.codec.write(value)).isEqualTo(new ObjectMapper().writeValueAsString(value));
		}
	}

	@Test
	void equalValuesAreRecognizedInOtherForms() {
		assertThat(matches(new Sets(Set.of("a", "b"), EnumSet.of(DayOfWeek.MONDAY, DayOfWeek.FRIDAY)),
				"{\"tags\":[\"b\",\"a\"],\"days\":[\"FRIDAY\",\"MONDAY\"]}"))
			.isTrue();
		assertThat(matches(new Sets(new TreeSet<>(Set.of("a", "b")), EnumSet.noneOf(DayOfWeek.class)),
				"{\"tags\":[\"b\",\"a\"],\"days\":[]}"))
			.isTrue();
		assertThat(matches(new Untyped(new TreeSet<>(Set.of(1, 2))), "{\"value\":[2,1]}")).isTrue();
		assertThat(matches(new Untyped(List.of(1, 2)), "{\"value\":[2,1]}")).isFalse();
		assertThat(matches(List.of(new Circle(1)), "[{\"size\":1}]")).isTrue();
	}

	@Test
	void longMemberNameIsReadable() {
		assertArrives(Map.of("n".repeat(60_000), new BigDecimal("0.12345678901234567890")),
				new ParameterizedTypeReference<Map<String, BigDecimal>>() {
				});
	}

	@Test
	void enumIsReadByNameAndByText() {
		for (String json : List.of("{\"NEXT_DAY\":\"NEXT_DAY\"}", "{\"next day\":\"next day\"}")) {
			assertThat(this.codec.read(json, new ParameterizedTypeReference<Map<Speed, Speed>>() {
			}.getType())).isEqualTo(Map.of(Speed.NEXT_DAY, Speed.NEXT_DAY));
		}
		assertThatExceptionOfType(PayloadException.class).isThrownBy(() -> this.codec.read("\"SLOW\"", Speed.class));
	}

	@Test
	void propertyUnderAnotherNamingStrategyIsRead() {
		assertThat(this.codec.read("{\"user_name\":\"ada\",\"password\":\"a\",\"removed\":1}", SignUp.class))
			.isEqualTo(new SignUp("ada", "a"));
	}

	@Test
	void payloadWithOnlyFluentAccessorsIsRefusedEachTime() {
		this.stored.assertStoredAsWritten(new Fluent());
		for (int id = 1; id <= 2; id++) {
			this.stored.assertRefused(new Fluent().id(id), "Fluent.id").withMessageContaining("@JsonProperty");
		}
	}

	@Test
	void lostPropertiesAreRefusedWithoutTheirValues() {
		this.stored.assertRefused(new SignUp("ada", "s3cret"), "SignUp.password")
			.withMessageContainingAll("WRITE_ONLY", "@JsonIgnore");
		this.stored.assertRefused(new Nested(List.of(new Fluent().id(1))), "Fluent.id");
		this.stored.assertRefused(Map.of("s3cret", new Fluent().id(1)), "Fluent.id");
	}

	@Test
	void classWithoutCreatorIsStoredAndFailsOnlyItsOwnReader() {
		String json = this.stored.json(new Built(new StringBuilder("a"), 1));
		assertThat(this.codec.read(json, Map.class)).isEqualTo(Map.of("name", "a"));
		assertThatExceptionOfType(PayloadException.class).isThrownBy(() -> this.codec.read(json, Built.class));
	}

	@Test
	void unreadableClassThatWritesNothingIsRefused() {
		this.stored.assertRefused(new Invoice("s3cret", 7), "Invoice.customer");
	}

	@Test
	void soundPayloadsKeepTheMappersForm() {
		List.of(new Dot(), new Envelope<>(new Circle(1), List.of()), new Ignoring("a"), Speed.NEXT_DAY, Map.of(),
				"text")
			.forEach(this.stored::assertStoredAsWritten);
	}

	@Test
	void setIsReadInOrderOnlyOnRequest() {
		assertThat(this.codec.readInOrder("[3,1,2]", Set.class)).hasToString("[3, 1, 2]");
		assertThat(this.codec.read("[3,1,2]", Set.class)).hasToString("[1, 2, 3]");
	}

	@Test
	void timeThatWasPassedOnInUtcMatchesItsRepeat() {
		OffsetDateTime time = OffsetDateTime.parse("2027-01-01T00:30:00.5+01:00");
		OffsetDateTime utc = time.withOffsetSameInstant(ZoneOffset.UTC);
		OffsetDateTime elsewhere = time.withOffsetSameInstant(ZoneOffset.ofHours(2));
		String stored = this.codec.write(List.of(utc, time));
		assertThat(matchesInUtc(List.of(time, time), stored)).isTrue();
		assertThat(matchesInUtc(List.of(time.plusNanos(1), time), stored)).isFalse();
		assertThat(matchesInUtc(List.of(utc, elsewhere), stored)).isFalse();
		assertThat(matchesInUtc(utc, this.codec.write(time))).isFalse();
		assertThat(matchesInUtc("2027-13-01T00:30+01:00", this.codec.write(utc))).isFalse();
	}

	private boolean matchesInUtc(Object payload, String stored) {
		return OffsetTimes.matchesWithTimesInUtc(new JsonEquivalence(this.codec), payload, this.codec.write(payload),
				stored);
	}

	@Test
	void zoneArrives() {
		ZonedDateTime time = ZonedDateTime.parse("2027-01-01T00:30+01:00[Europe/Berlin]");
		this.stored.assertArrives(new Meeting(time, time.plusHours(1)));
		assertThat(this.stored.received(time).getZone()).isEqualTo(time.getZone());
	}

	@Test
	void wrapperOfADeclaredTypeArrives() {
		this.stored.assertArrives(new Wrapped(List.of(new Wrapped(List.of()))));
	}

	private boolean matches(Object payload, String stored) {
		return new JsonEquivalence(this.codec).matches(payload, this.codec.write(payload), stored);
	}

	private <T> void assertArrives(T value, ParameterizedTypeReference<T> type) {
		assertThat(this.codec.read(this.codec.write(value), type.getType())).isEqualTo(value);
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
	@JsonSubTypes({ @JsonSubTypes.Type(value = Circle.class, name = "circle"),
			@JsonSubTypes.Type(value = Square.class, name = "square"), @JsonSubTypes.Type(Dot.class),
			@JsonSubTypes.Type(Group.class) })
	sealed interface Shape {

	}

	record Circle(int size) implements Shape {
	}

	record Square(int size) implements Shape {
	}

	record Dot() implements Shape {
	}

	record Group(List<Shape> shapes) implements Shape {
	}

	record Envelope<T>(T first, List<T> others) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
	record Wrapped(List<Wrapped> parts) {
	}

	record Meeting(ZonedDateTime start, @JsonFormat(with = JsonFormat.Feature.WRITE_DATES_WITH_ZONE_ID,
			without = JsonFormat.Feature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE) ZonedDateTime end) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind", defaultImpl = Cat.class)
	@JsonSubTypes({ @JsonSubTypes.Type(value = Cat.class, name = "cat"), @JsonSubTypes.Type(Dog.class) })
	sealed interface Pet {

	}

	record Cat(String kind) implements Pet {
	}

	record Dog(int age) implements Pet {
	}

	record Home(List<Pet> pets) {
	}

	record Untyped(Object value) {
	}

	record Sets(Set<String> tags, EnumSet<DayOfWeek> days) {
	}

	record SignUp(String userName, @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String password) {
	}

	record Nested(List<Fluent> lines) {
	}

	record Ignoring(@JsonIgnore String cache) {
	}

	enum Speed {

		NEXT_DAY;

		@Override
		public String toString() {
			return "next day";
		}

	}

	static class Fluent {

		private long id;

		long id() {
			return this.id;
		}

		Fluent id(long id) {
			this.id = id;
			return this;
		}

	}

	static final class Built {

		@JsonProperty
		private final String name;

		private Built(StringBuilder builder, int copies) {
			this.name = builder.toString().repeat(copies);
		}

		@Override
		public String toString() {
			return this.name;
		}

	}

	public static class Invoice {

		private final String customer;

		private final int total;

		Invoice(String customer, int total) {
			this.customer = customer;
			this.total = total;
		}

		Invoice(String customer, long cents, int rate) {
			this(customer, (int) (cents / rate));
		}

		public String customer() {
			return this.customer;
		}

		public int total() {
			return this.total;
		}

	}

}
