package dev.workhorse.autoconfigure.internal.payload;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.Timestamp;
import java.text.ParseException;
import java.text.SimpleDateFormat;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.AbstractList;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.context.ApplicationEvent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that the settings for an application's HTTP responses change no payload.
 */
@ParameterizedClass
@ValueSource(ints = { 2, 3 })
@SuppressWarnings({ "JavaUtilDate", "NullOptional" })
class MapperSettingsTests {

	private static final Map<String, Object> NULL_ENTRY = Collections.singletonMap("s3cret", null);

	private final int jackson;

	MapperSettingsTests(int jackson) {
		this.jackson = jackson;
	}

	@Test
	void emptyListArrives() {
		StoredValues stored = storedWith("default-property-inclusion=non_empty");
		stored.assertStoredAsWritten(new Order(List.of("book")));
		stored.assertStoredAsWritten(new Order(null));
		stored.assertArrives(new Order(List.of()));
		assertThat(stored.json(List.of(new Order(List.of())))).isEqualTo("[{\"items\":[]}]");
	}

	@Test
	void nullEntryArrivesWhereverTheMapIs() {
		StoredValues stored = storedWith("default-property-inclusion=non_null");
		stored.assertArrives(new Webhook(Map.of("commits", List.of(NULL_ENTRY))));
		stored.assertArrives(new HashMap<>(Map.of("id", 1, "commits", List.of(NULL_ENTRY))));
	}

	@Test
	void omittedValueDoesNotLeaveAnInitialOne() {
		Settings settings = new Settings();
		settings.currency = null;
		settings.retries = 0;
		assertThat(storedWith("default-property-inclusion=non_default").received(settings)).usingRecursiveComparison()
			.isEqualTo(settings);
	}

	@Test
	void roundingIsRefusedForAMemberAndForAStepsResult() {
		StoredValues stored = storedWith(BigDecimal.class,
				(amount) -> amount.setScale(2, RoundingMode.HALF_UP).toString());
		stored.assertStoredAsWritten(new Envelope<>(new Price(new BigDecimal("0.0400"))));
		stored.assertStoredAsWritten(new BigDecimal("1.5"));
		stored.assertRefused(new Envelope<>(new Price(new BigDecimal("0.0449"))), "Price.amount");
		stored.assertRefused(new BigDecimal("0.0449"), "The BigDecimal").withMessageNotContaining("0.04");
	}

	@Test
	void maskIsRefusedEvenIfTheFirstPayloadHasNothingToMask() {
		StoredValues stored = storedWith();
		stored.assertArrives(new Payout(null));
		stored.assertRefused(new Payout("s3cret"), "Payout.iban");
	}

	@Test
	void maskIsRefusedInSetsAndMaps() {
		StoredValues stored = storedWith(String.class, (text) -> text.substring(0, 1));
		stored.assertRefused(new Labels(Set.of("s3cret", "other")), "Labels.names");
		stored.assertRefused(new Webhook(Map.of("s3cret", "s3cret")), "Webhook.body");
	}

	@Test
	void dateFormatCutsNoTimeAndLeavesOtherTimesAlone() {
		StoredValues stored = storedWith("date-format=yyyy-MM-dd HH:mm:ss");
		stored.assertStoredAsWritten(new Legacy(new Date(1_000), Instant.EPOCH));
		stored.assertArrives(new Legacy(new Date(1_001), Instant.EPOCH));
		assertThat(stored.json(new Legacy(new Date(1_001), Instant.EPOCH))).contains("1970-01-01T00:00:00Z");
	}

	@ParameterizedTest
	@ValueSource(strings = { "yyyy-MM-dd'T'HH:mm:ss.SSSXXX", "yyyy-MM-dd'T'HH:mm:ss.SSS'Z'", "yyyy-MM-dd" })
	void fineTimestampIsNotMisreadByAMapperThatOnlyKnowsTheDateFormat(String format) {
		StoredValues stored = storedWith("date-format=" + format);
		Timestamp time = Timestamp.from(Instant.parse("2027-01-01T08:00:00.123456Z"));
		stored.assertArrives(new Row(time));
		assertThat(stored.json(new Row(time))).isEqualTo("{\"at\":\"+002027-01-01T08:00:00.123456000Z\"}");
		assertThatExceptionOfType(ParseException.class)
			.isThrownBy(() -> new SimpleDateFormat(format, Locale.ROOT).parse("+002027-01-01T08:00:00.123456000Z"));
		assertThat(storedWith().json(new Row(time))).isEqualTo("{\"at\":\"2027-01-01T08:00:00.123456000Z\"}");
	}

	@Test
	void storedTimestampKeepsTheMeaningThatItsDateFormatGaveIt() {
		StoredValues stored = storedWith("date-format=yyyy-MM-dd'T'HH:mm:ss.SSSSSSSSSXXX");
		Row row = new Row(new Timestamp(123));
		assertThat(stored.json(row)).contains(".000000123Z");
		stored.assertArrives(row);
		stored.assertArrives(new Row(Timestamp.from(Instant.ofEpochSecond(0, 123))));
	}

	@Test
	void timeThatItsPatternWouldCutIsStoredAsIsoText() {
		LocalDateTime at = LocalDateTime.parse("2027-03-01T09:00:01.123456");
		Shift shift = new Shift(at, at.toLocalTime(), at.toInstant(ZoneOffset.UTC), new Date(0));
		StoredValues stored = storedWith();
		stored.assertArrives(shift);
		assertThat(stored.json(shift)).contains("\"at\":\"2027-03-01T09:00:01.123456\"", "\"time\":\"09:00:01.123456\"",
				"\"instant\":\"2027-03-01T09:00:01.123456Z\"", "\"date\":\"1970-");
		stored.assertStoredAsWritten(new Shift(at.truncatedTo(ChronoUnit.MINUTES), null, null, null));
		storedWith("date-format=yyyy-MM-dd").assertArrives(new Shift(at, null, null, new Date(1)));
	}

	@Test
	void unreadableMembersDoNotHideAChangedOne() {
		StoredValues stored = storedWith("property-naming-strategy=SNAKE_CASE");
		stored.assertRefused(new Mixed(new Ping(1), "s3cret", null, List.of(new Ping(2))), "Mixed.card");
		stored.assertStoredAsWritten(new Mixed(new Ping(1), null, null, List.of(new Ping(2))));
		assertThat(stored.json(new Mixed(new Ping(1), null, Instant.EPOCH.atZone(ZoneId.of("Europe/Berlin")), null)))
			.contains("[Europe/Berlin]", "{\"count\":1}");
	}

	@Test
	void serializerThatCutsATimeIsRefused() {
		StoredValues stored = storedWith(LocalDateTime.class,
				(time) -> time.truncatedTo(ChronoUnit.MINUTES).toString());
		stored.assertArrives(new Visit(LocalDateTime.parse("2027-01-01T12:00")));
		stored.assertRefused(new Visit(LocalDateTime.parse("2027-01-01T12:00:01")), "Visit.at");
	}

	@Test
	void valuesThatArriveEqualKeepTheMappersForm() {
		Map<String, Object> untyped = Map.of("long", 1L, "float", 0.1f, "id", new UUID(1, 2), "at", Instant.EPOCH,
				"set", Set.of(1), "price", new Price(BigDecimal.ONE), "none", List.of());
		Sound sound = new Sound(null, null, OffsetDateTime.parse("2027-01-01T00:30:00.5Z"), 0, "",
				Map.of(1, new BigDecimal("1.50")));
		Stamped stamped = new Stamped();
		Placed event = new Placed("shop");
		Polling.await("the next millisecond").until(() -> System.currentTimeMillis() > event.getTimestamp());
		for (StoredValues stored : List.of(storedWith(), storedWith(Long.class, String::valueOf),
				storedWith("default-property-inclusion=non_null", "property-naming-strategy=SNAKE_CASE",
						"time-zone=Asia/Tokyo"))) {
			List.of(sound, stamped, event, new Webhook(untyped), untyped, new Order(List.of()),
					Map.of("exact", new BigDecimal("12345678901234567.89")))
				.forEach(stored::assertStoredAsWritten);
		}
	}

	@Test
	void partThatCannotBeReadOnItsOwnIsNotRefused() {
		storedWith().assertStoredAsWritten(List.of("first", new Callback(new Ping(0))));
	}

	@Test
	void classThatCannotBeReadIsStoredWithAllItsMembers() {
		assertThat(storedWith("default-property-inclusion=non_default").json(new Callback(new Ping(0))))
			.isEqualTo("{\"action\":{\"count\":0}}");
	}

	@Test
	void iteratorIsNotWrittenAgain() {
		StoredValues stored = storedWith("default-property-inclusion=non_empty");
		assertThat(stored.json(List.of(1, 2).iterator())).isEqualTo("[1,2]");
		stored.assertRefused(new Feed(List.of(1, 2).iterator(), List.of()), "Feed.entries");
	}

	@Test
	void lazyCollectionThatTheMapperSkipsIsNotLoaded() {
		AtomicInteger loads = new AtomicInteger();
		List<String> orders = new AbstractList<>() {

			@Override
			public String get(int index) {
				return "book";
			}

			@Override
			public int size() {
				return Math.min(1, loads.incrementAndGet());
			}

		};
		storedWith().assertStoredAsWritten(new Invoice(new Customer(orders), null));
		assertThat(loads).hasValue(0);
	}

	@Test
	void ownersDecideHowTheirPartsAreWritten() {
		storedWith("default-property-inclusion=non_empty").assertArrives(new Mended(NULL_ENTRY,
				new Envelope<>(Optional.empty()), new Envelope<>(new BigDecimal("12345678901234567890.123"))));
	}

	@Test
	void getterMaySupplyADefault() {
		assertThat(storedWith().received(new Amount(null)).currency()).isEqualTo("EUR");
	}

	@Test
	void errorInTheReadBackFailsNoRequest() {
		Fragile fragile = new Fragile("first");
		fragile.text = "";
		storedWith().assertStoredAsWritten(fragile);
	}

	@Test
	void nodesOfBothJacksonsKeepTheirContent() {
		StoredValues stored = storedWith("default-property-inclusion=non_null");
		for (Object node : List.of(JsonMapper.shared().readTree("{\"a\":null}"),
				new ObjectMapper().createObjectNode().putNull("a"))) {
			assertThat(stored.json(node)).isEqualTo("{\"a\":null}");
			assertThat(stored.json(Map.of("b", node))).isEqualTo("{\"b\":{\"a\":null}}");
			assertThat(stored.json(new Webhook(Map.of("b", node)))).isEqualTo("{\"body\":{\"b\":{\"a\":null}}}");
		}
	}

	private StoredValues storedWith(String... settings) {
		return StoredValues.withSettings(this.jackson, settings);
	}

	private <T> StoredValues storedWith(Class<T> type, Function<T, String> text) {
		if (this.jackson == 2) {
			ObjectMapper mapper = new ObjectMapper().findAndRegisterModules()
				.registerModule(new com.fasterxml.jackson.databind.module.SimpleModule().addSerializer(type,
						new Text2<>(text)));
			return new StoredValues(new Jackson2PayloadCodec(mapper));
		}
		JsonMapper mapper = JsonMapper.builder()
			.addModule(new SimpleModule().addSerializer(type, new Text3<>(text)))
			.build();
		return new StoredValues(new Jackson3PayloadCodec(mapper));
	}

	record Labels(Set<String> names) {
	}

	record Feed(Object entries, List<String> tags) {
	}

	record Order(List<String> items) {
	}

	record Webhook(Map<String, Object> body) {
	}

	record Price(BigDecimal amount) {
	}

	record Envelope<T>(T content) {
	}

	record Payout(@Masked String iban) {
	}

	record Legacy(Date at, Instant seen) {
	}

	record Row(Timestamp at) {
	}

	record Shift(@JsonFormat(pattern = "yyyy-MM-dd HH:mm") LocalDateTime at,
			@JsonFormat(pattern = "HH:mm") LocalTime time,
			@JsonFormat(pattern = "yyyy-MM-dd HH:mm:ss", timezone = "UTC") Instant instant, Date date) {
	}

	record Mixed(Action firstAction, @Masked String card, ZonedDateTime at, List<Action> others) {
	}

	record Visit(LocalDateTime at) {
	}

	record Sound(String note, Optional<String> coupon, OffsetDateTime placedAt, int count, String text,
			Map<Integer, BigDecimal> prices) {
	}

	record Customer(List<String> orders) {
	}

	record Invoice(@JsonIgnoreProperties("orders") Customer customer, String note) {
	}

	record Mended(
			@JsonInclude(content = JsonInclude.Include.ALWAYS,
					value = JsonInclude.Include.ALWAYS) Map<String, Object> body,
			Envelope<Optional<String>> coupon, Envelope<BigDecimal> amount) {
	}

	record Amount(String currency) {

		@Override
		public String currency() {
			return (this.currency != null) ? this.currency : "EUR";
		}

	}

	static class Fragile {

		public String text;

		@JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
		Fragile(@JsonProperty("text") String text) {
			if (text.isEmpty()) {
				throw new NoClassDefFoundError("Missing");
			}
			this.text = text;
		}

	}

	interface Action {

	}

	record Ping(int count) implements Action {
	}

	record Callback(Action action) {
	}

	static class Settings {

		public String currency = "EUR";

		public int retries = 3;

	}

	public static class Stamped {

		private final Instant createdAt = Instant.now();

		public Instant getCreatedAt() {
			return this.createdAt;
		}

	}

	static class Placed extends ApplicationEvent {

		@JsonCreator(mode = JsonCreator.Mode.PROPERTIES)
		Placed(@JsonProperty("source") Object source) {
			super(source);
		}

	}

	@Retention(RetentionPolicy.RUNTIME)
	@JacksonAnnotationsInside
	@JsonSerialize(using = Mask2.class)
	@tools.jackson.databind.annotation.JsonSerialize(using = Mask3.class)
	@interface Masked {

	}

	static class Text2<T> extends JsonSerializer<T> {

		private final Function<T, String> text;

		Text2(Function<T, String> text) {
			this.text = text;
		}

		@Override
		public void serialize(T value, JsonGenerator json, SerializerProvider provider) throws IOException {
			json.writeString(this.text.apply(value));
		}

	}

	static class Text3<T> extends ValueSerializer<T> {

		private final Function<T, String> text;

		Text3(Function<T, String> text) {
			this.text = text;
		}

		@Override
		public void serialize(T value, tools.jackson.core.JsonGenerator json, SerializationContext context) {
			json.writeString(this.text.apply(value));
		}

	}

	static class Mask2 extends Text2<String> {

		Mask2() {
			super((value) -> "***");
		}

	}

	static class Mask3 extends Text3<String> {

		Mask3() {
			super((value) -> "***");
		}

	}

}
