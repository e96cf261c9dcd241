package dev.workhorse.autoconfigure.internal.payload;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Currency;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.workhorse.autoconfigure.internal.payload.SamplePayloads.Iban;
import dev.workhorse.internal.json.JsonDifference;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.hibernate.collection.spi.PersistentBag;
import org.jspecify.annotations.NullUnmarked;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Sends what teams usually send, with both Jacksons and the usual settings.
 */
@NullUnmarked
@SuppressWarnings({ "JavaUtilDate", "ArrayRecordComponent" })
class OrdinaryPayloadsTests {

	private static final List<Application> APPLICATIONS = Stream.of(2, 3)
		.flatMap(OrdinaryPayloadsTests::applications)
		.toList();

	private static Stream<Application> applications(int jackson) {
		String feature = (jackson == 2) ? "serialization." : "datatype.datetime.";
		String timestamps = feature + "write-dates-as-timestamps=true";
		String millis = feature + "write-date-timestamps-as-nanoseconds=false";
		return Stream
			.of(List.<String>of(), List.of("default-property-inclusion=non_null"),
					List.of("default-property-inclusion=non_empty"), List.of("default-property-inclusion=non_default"),
					List.of("property-naming-strategy=SNAKE_CASE"), List.of("date-format=yyyy-MM-dd HH:mm:ss"),
					List.of("time-zone=Asia/Tokyo"), List.of(timestamps), List.of(timestamps, millis),
					List.of("default-property-inclusion=non_empty", "property-naming-strategy=SNAKE_CASE",
							"date-format=yyyy-MM-dd'T'HH:mm:ss", "time-zone=Asia/Tokyo"))
			.map((settings) -> new Application(jackson, settings,
					StoredValues.withSettings(jackson, settings.toArray(String[]::new))));
	}

	@Provide
	Arbitrary<RandomValues> draws() {
		return Arbitraries.longs().map((seed) -> new RandomValues(new Random(seed))).withoutEdgeCases();
	}

	@Property(tries = 30, seed = "1")
	void recordsArrive(@ForAll("draws") RandomValues draw) {
		assertArrivesEverywhere(new Order(draw.number(), draw.orNull(draw.text()), new UUID(draw.number(), 1),
				draw.list(() -> line(draw)), new HashSet<>(draw.list(() -> line(draw))), draw.map(() -> line(draw)),
				Map.of(draw.time().getDayOfWeek(), draw.number()), Optional.ofNullable(draw.orNull(line(draw))),
				draw.text().getBytes(StandardCharsets.UTF_8), draw.oneOf(new Card(draw.text()), new Cash()),
				draw.orNull(new Iban(draw.text())), URI.create("urn:order:" + draw.number()),
				draw.oneOf(Locale.GERMANY, Locale.forLanguageTag("zh-Hant-TW")), draw.oneOf(true, false)));
	}

	@Property(tries = 30, seed = "1")
	void timesArrive(@ForAll("draws") RandomValues draw) {
		OffsetDateTime at = draw.time();
		ZoneId zone = ZoneId.of(draw.oneOf("Europe/Berlin", "America/St_Johns", "UTC", "+02:00"));
		assertArrivesEverywhere(new Times(at.toInstant(), at, at.atZoneSameInstant(zone), at.toLocalDateTime(),
				at.toLocalDate(), at.toLocalTime(), at.toOffsetTime(), Year.from(at), YearMonth.from(at),
				MonthDay.from(at), at.getMonth(), Duration.ofSeconds(draw.number(), at.getNano()),
				Period.ofDays(draw.number()), zone, at.getOffset()));
	}

	@Property(tries = 30, seed = "1")
	void legacyTimesArrive(@ForAll("draws") RandomValues draw) {
		OffsetDateTime at = draw.time();
		Timestamp stamp = Timestamp.from(at.toInstant());
		assertArrivesEverywhere(new LegacyTimes(Date.from(at.toInstant()), stamp, List.of(stamp),
				java.sql.Date.valueOf(at.toLocalDate()), Time.valueOf(at.toLocalTime())));
	}

	@Property(tries = 30, seed = "1")
	void timesWithPatternsArrive(@ForAll("draws") RandomValues draw) {
		OffsetDateTime at = draw.time();
		assertArrivesEverywhere(new Formatted(at.toLocalDateTime(), at,
				at.atZoneSameInstant(ZoneId.of("Europe/Berlin")), List.of(Date.from(at.toInstant())), at.getMonth()));
	}

	@Property(tries = 30, seed = "1")
	void untypedJsonArrives(@ForAll("draws") RandomValues draw) {
		Map<String, Object> payload = draw.map(draw::json);
		for (Application application : APPLICATIONS) {
			StoredValues stored = application.stored();
			assertThat(JsonDifference.between(JsonMapper.shared().writeValueAsString(stored.received(payload)),
					JsonMapper.shared().writeValueAsString(payload), 1))
				.as("%s", application)
				.isEmpty();
		}
	}

	@Property(tries = 10, seed = "1")
	void genericPayloadsAreAccepted(@ForAll("draws") RandomValues draw) {
		List<Payment> payments = List.of(new Card(draw.text()), new Cash());
		Map<Object, Object> mixed = Map.of(1, draw.time(), "at", Timestamp.from(draw.time().toInstant()), "lines",
				new HashSet<>(draw.list(() -> line(draw))), "days", List.of(draw.time().toLocalDate()), "maybe",
				Optional.of(line(draw)), "bytes", new byte[] { 1 }, "numbers", new long[] { 1 });
		for (Application application : APPLICATIONS) {
			StoredValues stored = application.stored();
			assertThat(stored.codec().read(stored.json(payments), Payment[].class)).as("%s", application)
				.isEqualTo(payments.toArray());
			assertThatNoException().as("%s", application).isThrownBy(() -> stored.json(mixed));
		}
	}

	@Property(tries = 30, seed = "1")
	void entitiesArrive(@ForAll("draws") RandomValues draw) {
		Customer customer = new Customer();
		customer.setFullName(draw.orNull(draw.text()));
		customer.setPasswordHash("s3cret");
		// Hibernate gives a Timestamp to a member that is declared as Date.
		customer.setCreatedAt(Timestamp.from(draw.time().toInstant()));
		Address address = new Address();
		address.customer = customer;
		customer.getAddresses().add(address);
		for (Application application : APPLICATIONS) {
			Customer received = application.stored().received(customer);
			assertThat(received.getFullName()).isEqualTo(customer.getFullName());
			assertThat(received.getCreatedAt().getTime()).isEqualTo(customer.getCreatedAt().getTime());
			assertThat(received.getPasswordHash()).isNull();
			assertThat(received.getAddresses()).singleElement().extracting((each) -> each.customer).isSameAs(received);
		}
	}

	@Example
	void webhooksArriveAsMapsAndAsTrees() throws IOException {
		int count = 0;
		for (String line : Files
			.readAllLines(Path.of("../sample-app/src/main/resources/deliveries/github-webhooks.ndjson"))) {
			Map<?, ?> delivery = JsonMapper.shared().readValue(line, Map.class);
			Object tree = JsonMapper.shared().readTree(line);
			// The applications take turns.
			Application application = APPLICATIONS.get(count++ % APPLICATIONS.size());
			assertThat(application.stored().received(delivery)).as("%s", application).isEqualTo(delivery);
			assertThat(JsonDifference.between(application.stored().json(tree), line, 1)).isEmpty();
		}
	}

	private static Line line(RandomValues draw) {
		return new Line(draw.orNull(draw.text()),
				new Money(draw.decimal(), Currency.getInstance(draw.oneOf("EUR", "JPY"))), draw.decimal().doubleValue(),
				draw.list(draw::text));
	}

	private static void assertArrivesEverywhere(Object payload) {
		for (Application application : APPLICATIONS) {
			boolean zoned = application.settings().contains("time-zone=Asia/Tokyo");
			assertThat(application.stored().received(payload)).as("%s", application)
				.usingRecursiveComparison()
				.ignoringCollectionOrderInFields("gifts")
				.withEqualsForType((one, other) -> (zoned) ? one.isEqual(other) : one.equals(other),
						OffsetDateTime.class)
				.withEqualsForType(OrdinaryPayloadsTests::isSameTime, ZonedDateTime.class)
				.withEqualsForType(Timestamp::equals, Timestamp.class)
				.isEqualTo(payload);
		}
	}

	private static boolean isSameTime(ZonedDateTime received, ZonedDateTime given) {
		// A mapper may give a fixed offset its own time zone.
		return received.equals(given) || (received.isEqual(given) && given.getZone().getRules().isFixedOffset());
	}

	record Application(int jackson, List<String> settings, StoredValues stored) {
	}

	record Order(long orderId, String note, UUID customerId, List<Line> lines, Set<Line> gifts,
			Map<String, Line> byName, Map<DayOfWeek, Integer> perDay, Optional<Line> extra, byte[] label,
			Payment payment, Iban iban, URI link, Locale locale, boolean paid) {
	}

	record Line(String name, Money price, double weight, List<String> tags) {
	}

	record Money(BigDecimal amount, Currency currency) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
	@JsonSubTypes({ @JsonSubTypes.Type(Card.class), @JsonSubTypes.Type(Cash.class) })
	sealed interface Payment {

	}

	record Card(String lastDigits) implements Payment {
	}

	record Cash() implements Payment {
	}

	record Times(Instant instant, OffsetDateTime offset, ZonedDateTime zoned, LocalDateTime local, LocalDate day,
			LocalTime time, OffsetTime offsetTime, Year year, YearMonth yearMonth, MonthDay monthDay, Month month,
			Duration duration, Period period, ZoneId zone, ZoneOffset zoneOffset) {
	}

	record LegacyTimes(Date date, Timestamp stamp, List<Timestamp> stamps, java.sql.Date day, Time time) {
	}

	record Formatted(@JsonFormat(pattern = "yyyy-MM-dd HH:mm") LocalDateTime local,
			@JsonFormat(pattern = "yyyy-MM-dd HH:mm:ssXXX") OffsetDateTime offset,
			@JsonFormat(pattern = "yyyy-MM-dd'T'HH:mm:ssXXX") ZonedDateTime zoned,
			@JsonFormat(shape = JsonFormat.Shape.STRING, pattern = "dd.MM.yyyy") List<Date> days,
			@JsonFormat(pattern = "MM") Month month) {
	}

	@JsonIgnoreProperties("login_count")
	public static class Customer {

		@JsonIgnore
		private final List<String> orders = new PersistentBag<>();

		@JsonManagedReference
		private final List<Address> addresses = new ArrayList<>();

		@JsonProperty("login_count")
		int logins;

		private String fullName;

		private String passwordHash;

		private Date createdAt;

		public List<String> getOrders() {
			return this.orders;
		}

		public List<Address> getAddresses() {
			return this.addresses;
		}

		public String getFullName() {
			return this.fullName;
		}

		void setFullName(String fullName) {
			this.fullName = fullName;
		}

		@JsonIgnore
		public String getPasswordHash() {
			return this.passwordHash;
		}

		void setPasswordHash(String passwordHash) {
			this.passwordHash = passwordHash;
			this.logins++;
		}

		public Date getCreatedAt() {
			return this.createdAt;
		}

		void setCreatedAt(Date createdAt) {
			this.createdAt = createdAt;
		}

		public boolean isAnonymous() {
			return this.fullName == null;
		}

	}

	public static class Address {

		public String city = "Oslo";

		@JsonBackReference
		public Customer customer;

	}

}
