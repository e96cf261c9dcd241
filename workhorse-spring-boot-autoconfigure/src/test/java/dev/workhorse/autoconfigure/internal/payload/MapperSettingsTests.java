package dev.workhorse.autoconfigure.internal.payload;

import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.AbstractList;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import dev.workhorse.internal.json.RoundTripCheck;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEvent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests the warning for the settings that applications make for their HTTP responses.
 */
@ParameterizedClass
@ValueSource(ints = { 2, 3 })
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings({ "JavaUtilDate", "NullOptional" })
class MapperSettingsTests {

	private static final String WARNING = "read back";

	private static final Map<String, Object> NULL_ENTRY = Collections.singletonMap("s3cret", null);

	private final int jackson;

	MapperSettingsTests(int jackson) {
		this.jackson = jackson;
	}

	@Test
	void emptyListIsReportedOnceWhenItFirstOccurs(CapturedOutput output) {
		RoundTripCheck check = checkWith("default-property-inclusion=non_empty");
		check.warnOnce(new Order(List.of("book")));
		assertThat(output).doesNotContain(WARNING);
		check.warnOnce(new Order(List.of()));
		check.warnOnce(List.of(new Order(Collections.emptyList())));
		assertThat(output).containsOnlyOnce(WARNING)
			.contains("[Order.items]", "new Jackson2PayloadCodec()", "first let stored jobs finish");
	}

	@Test
	void nullEntryIsReportedWithoutItsKeyWhereverTheMapIs(CapturedOutput output) {
		RoundTripCheck check = checkWith("default-property-inclusion=non_null");
		check.warnOnce(new Webhook(Map.of("id", 1, "labels", List.of())));
		check.warnOnce(Map.of("id", 1, "labels", List.of()));
		assertThat(output).doesNotContain(WARNING);
		check.warnOnce(new Webhook(Map.of("commits", List.of(NULL_ENTRY))));
		check.warnOnce(Map.of("id", 1, "commits", List.of(NULL_ENTRY)));
		assertThat(output).contains("[Webhook.body]", "A Map loses null or empty entries").doesNotContain("s3cret");
	}

	@Test
	void omittedValueThatLeavesAnInitialOneIsReported(CapturedOutput output) {
		RoundTripCheck check = checkWith("default-property-inclusion=non_default");
		Settings settings = new Settings();
		check.warnOnce(settings);
		assertThat(output).doesNotContain(WARNING);
		settings.currency = null;
		settings.retries = 0;
		check.warnOnce(settings);
		assertThat(output).contains("[Settings.currency, Settings.retries]");
	}

	@Test
	void roundingIsReportedForAMemberAndForAStepsResult(CapturedOutput output) {
		RoundTripCheck check = checkWith(BigDecimal.class,
				(amount) -> amount.setScale(2, RoundingMode.HALF_UP).toString());
		check.warnOnce(new Envelope<>(new Price(new BigDecimal("0.0400"))));
		check.warnOnce(new BigDecimal("1.5"));
		assertThat(output).doesNotContain(WARNING);
		check.warnOnce(new Envelope<>(new Price(new BigDecimal("0.0449"))));
		check.warnOnce(new BigDecimal("0.0449"));
		assertThat(output).contains("[Price.amount]", "A BigDecimal loses digits").doesNotContain("0.0449");
	}

	@Test
	void maskIsReportedEvenIfTheFirstPayloadHasNothingToMask(CapturedOutput output) {
		RoundTripCheck check = checkWith();
		check.warnOnce(new Payout(null));
		assertThat(output).doesNotContain(WARNING);
		check.warnOnce(new Payout("s3cret"));
		assertThat(output).contains("[Payout.iban]").doesNotContain("s3cret");
	}

	@Test
	void formatsThatCutTimesAreReported(CapturedOutput output) {
		RoundTripCheck dates = checkWith("date-format=yyyy-MM-dd HH:mm:ss");
		RoundTripCheck times = checkWith(LocalDateTime.class,
				(time) -> time.truncatedTo(ChronoUnit.SECONDS).toString());
		LocalDateTime noon = LocalDateTime.parse("2027-01-01T12:00");
		dates.warnOnce(new Legacy(new Date(1_000)));
		times.warnOnce(new Visit(noon));
		assertThat(output).doesNotContain(WARNING);
		dates.warnOnce(new Legacy(new Date(1_001)));
		times.warnOnce(new Visit(noon.plusNanos(1)));
		assertThat(output).contains("[Legacy.at]", "[Visit.at]");
	}

	@Test
	void formatThatCutsSecondsIsReported(CapturedOutput output) {
		RoundTripCheck check = checkWith(LocalDateTime.class,
				(time) -> time.truncatedTo(ChronoUnit.MINUTES).toString());
		check.warnOnce(new Visit(LocalDateTime.parse("2027-01-01T12:00")));
		assertThat(output).doesNotContain(WARNING);
		check.warnOnce(new Visit(LocalDateTime.parse("2027-01-01T12:00:01")));
		assertThat(output).contains("[Visit.at]");
	}

	@Test
	void valuesThatArriveEqualAreQuiet(CapturedOutput output) {
		Map<String, Object> untyped = Map.of("long", 1L, "float", 0.1f, "id", new UUID(1, 2), "at", Instant.EPOCH,
				"set", Set.of(1), "price", new Price(BigDecimal.ONE), "none", List.of());
		Sound sound = new Sound(null, null, OffsetDateTime.parse("2027-01-01T00:30:00.5+01:00"), 0, "",
				Map.of(1, new BigDecimal("1.50")));
		Stamped stamped = new Stamped();
		Placed event = new Placed("shop");
		Polling.await("the next millisecond").until(() -> System.currentTimeMillis() > event.getTimestamp());
		for (RoundTripCheck check : List.of(checkWith(), checkWith(Long.class, String::valueOf),
				checkWith("default-property-inclusion=non_null", "property-naming-strategy=SNAKE_CASE",
						"time-zone=Asia/Tokyo"))) {
			List.of(sound, stamped, event, new Webhook(untyped), untyped, new Order(List.of()),
					Map.of("exact", new BigDecimal("12345678901234567.89")))
				.forEach(check::warnOnce);
		}
		assertThat(output).doesNotContain("loses");
	}

	@Test
	void partThatCannotBeReadOnItsOwnIsNoFinding(CapturedOutput output) {
		checkWith().warnOnce(List.of("first", new Callback(new Ping(0))));
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void onlyTheFirstThousandPayloadsOfAClassAreSearched(CapturedOutput output) {
		RoundTripCheck check = checkWith("default-property-inclusion=non_empty");
		for (int i = 0; i < 999; i++) {
			check.warnOnce(new Order(List.of("book")));
			check.warnOnce(new Webhook(Map.of("id", 1)));
		}
		check.warnOnce(new Order(List.of()));
		check.warnOnce(new Webhook(Map.of("id", 1)));
		check.warnOnce(new Webhook(Map.of()));
		assertThat(output).contains("[Order.items]").doesNotContain("Webhook.body");
	}

	@Test
	void collectionThatCannotLoadEndsTheSearchOfItsClass() {
		RoundTripCheck check = checkWith();
		check.warnOnce(new Order(List.of("book")));
		AtomicInteger loads = new AtomicInteger();
		Order lazy = new Order(Collections.unmodifiableList(new AbstractList<>() {

			@Override
			public String get(int index) {
				return "book";
			}

			@Override
			public int size() {
				throw new IllegalStateException("No session for load " + loads.incrementAndGet());
			}

		}));
		check.warnOnce(lazy);
		check.warnOnce(lazy);
		assertThat(loads).hasValue(1);
	}

	@Test
	void lazyCollectionThatTheMapperSkipsIsNotLoaded() {
		RoundTripCheck check = checkWith();
		check.warnOnce(new Invoice(new Customer(List.of("book")), "first"));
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
		// the new shape of the note has the payload read back
		check.warnOnce(new Invoice(new Customer(orders), null));
		assertThat(loads).hasValue(0);
	}

	@Test
	void ownersDecideHowTheirPartsAreWritten(CapturedOutput output) {
		RoundTripCheck check = checkWith("default-property-inclusion=non_empty");
		check.warnOnce(new Mended(NULL_ENTRY, new Envelope<>(Optional.of("a")), new Envelope<>(BigDecimal.ONE)));
		check.warnOnce(new Mended(NULL_ENTRY, new Envelope<>(Optional.empty()),
				new Envelope<>(new BigDecimal("12345678901234567890.123"))));
		check.warnOnce(new Envelope<>("first"));
		check.warnOnce(new Envelope<>(new BigDecimal("12345678901234567890.123")));
		assertThat(output).doesNotContain("loses", "BigDecimal");
	}

	@Test
	void getterThatSuppliesADefaultIsQuiet(CapturedOutput output) {
		checkWith().warnOnce(new Amount(null));
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void errorInALaterReadBackFailsNoRequest() {
		RoundTripCheck check = checkWith();
		check.warnOnce(new Fragile("first"));
		Fragile later = new Fragile("second");
		later.text = "";
		assertThatNoException().isThrownBy(() -> check.warnOnce(later));
	}

	@Test
	void jackson3NodeIsReportedWhereverJackson2WritesIt(CapturedOutput output) {
		Object node = JsonMapper.shared().readTree("{\"s3cret\": null}");
		for (Object payload : List.of(node, Map.of("body", node), new Webhook(Map.of("body", node)))) {
			checkWith("default-property-inclusion=non_null").warnOnce(payload);
		}
		assertThat(output.toString().lines().filter((line) -> line.contains("loses its content")))
			.hasSize((this.jackson == 2) ? 3 : 0);
		assertThat(output).doesNotContain("s3cret");
	}

	private RoundTripCheck checkWith(String... settings) {
		String prefix = (this.jackson == 2) ? "spring.jackson2." : "spring.jackson.";
		String[] properties = Stream.of(settings).map(prefix::concat).toArray(String[]::new);
		PayloadCodec codec = BootMappers.codec((this.jackson == 2) ? BootMappers.TWO : BootMappers.THREE, properties);
		return new RoundTripCheck(codec);
	}

	private <T> RoundTripCheck checkWith(Class<T> type, Function<T, String> text) {
		if (this.jackson == 2) {
			ObjectMapper mapper = new ObjectMapper().findAndRegisterModules()
				.registerModule(new com.fasterxml.jackson.databind.module.SimpleModule().addSerializer(type,
						new Text2<>(text)));
			return new RoundTripCheck(new Jackson2PayloadCodec(mapper));
		}
		JsonMapper mapper = JsonMapper.builder()
			.addModule(new SimpleModule().addSerializer(type, new Text3<>(text)))
			.build();
		return new RoundTripCheck(new Jackson3PayloadCodec(mapper));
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

	record Legacy(Date at) {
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
