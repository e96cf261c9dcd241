package dev.workhorse.autoconfigure.internal.payload;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.workhorse.JobKey;
import jakarta.validation.constraints.Size;
import org.jspecify.annotations.NullUnmarked;

import org.springframework.core.ParameterizedTypeReference;

/**
 * Payload classes of many styles, and what applications enqueue for them. A map stands
 * for a sender with another class, or another version of it.
 */
@NullUnmarked
public final class SamplePayloads {

	/** The members that these classes compute, change or ignore, so no edit arrives. */
	static final Set<String> FIXED_MEMBERS = Set.of("heavy", "kind", "@workhorse:kind", "masked", "nonce", "ignored",
			"first_name", "salutation");

	static final List<Sample> ALL = List.of(sample("parcel", Parcel.class, SamplePayloads::parcel),
			sample("older", Parcel.class, (draw) -> Map.of("city", draw.text())),
			sample("order", Order.class, SamplePayloads::order),
			sample("shipment", Shipment.class,
					(draw) -> new Shipment(draw.list(() -> parcel(draw)), draw.map(() -> parcel(draw)),
							Optional.ofNullable(draw.orNull(order(draw))), new HashSet<>(draw.list(draw::text)),
							draw.text())),
			sample("numbers", Numbers.class,
					(draw) -> new Numbers(draw.random().nextLong(), draw.decimal().doubleValue(),
							draw.decimal().floatValue(), draw.orNull(draw.decimal()), draw.decimal().unscaledValue())),
			sample("times", Times.class,
					(draw) -> new Times(draw.time(), draw.orNull(draw.time().toInstant()), draw.time().toLocalDate(),
							Duration.ofMillis(draw.number()), draw.orNull(draw.time().getDayOfWeek()))),
			sample("sparse", Sparse.class, (draw) -> new Sparse(draw.text(), new Sparse(draw.oneOf(null, "x"), null))),
			sample("method", Method.class, SamplePayloads::method),
			new Sample("methods", new ParameterizedTypeReference<List<Method>>() {
			}, (draw) -> List.of(method(draw), method(draw))), sample("chain", Chain.class, (draw) -> chain(draw, 8)),
			sample("label", Label.class,
					(draw) -> Map.of("city", draw.text(), "grams", draw.number(), "note", draw.text())),
			sample("stamped", Stamped.class, (draw) -> new Stamped(draw.text())),
			sample("login", Login.class, (draw) -> Map.of("user", draw.text(), "token", draw.text())),
			sample("account", Account.class,
					(draw) -> Map.of("token", draw.text(), "ibans", List.of(new Iban(draw.text())))),
			sample("migrated", Migrated.class, (draw) -> Map.of("plain", draw.text())),
			sample("setters", Setters.class, (draw) -> Map.of("name", draw.text(), "other", draw.json())),
			sample("greeting", Greeting.class, (draw) -> new Greeting(draw.text(), draw.number())),
			sample("unwritable", Unwritable.class, (draw) -> Map.of("name", draw.text())),
			sample("renamed", Renamed.class, (draw) -> Map.of("first_name", draw.text(), "surname", draw.text())),
			sample("tolerant", Tolerant.class, (draw) -> Map.of("parcel", parcel(draw), "ignored", draw.json())),
			sample("map", Map.class, (draw) -> Map.of("a", draw.json(), "b", draw.json(), "c", draw.decimal())),
			sample("text", String.class, (draw) -> draw.orNull(draw.text())),
			sample("bytes", byte[].class, (draw) -> draw.text().getBytes(StandardCharsets.UTF_8)));

	private SamplePayloads() {
	}

	private static Sample sample(String name, Class<?> type, Function<RandomValues, Object> payloads) {
		return new Sample(name, ParameterizedTypeReference.forType(type), payloads);
	}

	private static Parcel parcel(RandomValues draw) {
		return new Parcel(draw.orNull(draw.text()), draw.number());
	}

	private static Order order(RandomValues draw) {
		Order order = new Order();
		order.lines.addAll(draw.list(draw::text));
		order.parcels.addAll(draw.list(() -> parcel(draw)));
		order.note = draw.orNull(draw.text());
		return order;
	}

	private static Method method(RandomValues draw) {
		return draw.oneOf(new Card(draw.number(), draw.time().toLocalDate(), draw.time().toInstant()),
				new Invoice(order(draw)));
	}

	private static Chain chain(RandomValues draw, int length) {
		return new Chain(parcel(draw), (length > 1) ? chain(draw, length - 1) : null);
	}

	record Sample(String name, ParameterizedTypeReference<?> type, Function<RandomValues, Object> payloads) {

		@Override
		public String toString() {
			return this.name;
		}

	}

	public record Parcel(@Size(max = 20) String city, int grams) {

		public boolean isHeavy() {
			return this.grams > 1_000;
		}

	}

	public static class Order {

		private final List<String> lines = new ArrayList<>();

		public final UUID eventId = UUID.randomUUID();

		public final List<Parcel> parcels = new ArrayList<>();

		public final Double rate = 0.5;

		public String note = "none";

		public List<String> getLines() {
			return this.lines;
		}

	}

	record Shipment(List<Parcel> parcels, Map<String, Parcel> byName, Optional<Order> order, Set<String> tags,
			String note) {
	}

	record Numbers(long id, double ratio, float share, BigDecimal amount, BigInteger serial) {
	}

	record Times(OffsetDateTime local, Instant at, @JsonFormat(pattern = "dd.MM.yyyy") LocalDate day, Duration length,
			DayOfWeek weekday) {
	}

	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Sparse(String text, Sparse inner) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
	@JsonSubTypes({ @JsonSubTypes.Type(value = Card.class, name = "card"),
			@JsonSubTypes.Type(value = Invoice.class, name = "invoice"),
			@JsonSubTypes.Type(value = Voucher.class, name = "voucher") })
	interface Method {

	}

	public record Card(int number, @JsonFormat(pattern = "dd.MM.yyyy") LocalDate expiry,
			Instant checked) implements Method {

		public String getMasked() {
			return "…" + this.number % 100;
		}

	}

	record Invoice(Order order) implements Method {
	}

	record Voucher(int cents) implements Method {
	}

	record Account(@JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String token, List<Iban> ibans) {
	}

	static class Migrated {

		public Iban iban;

		@JsonProperty
		void setPlain(String plain) {
			this.iban = new Iban(plain);
		}

	}

	/** Encodes when it is written, and leaves the decoding to its handler. */
	static class Sealed {

		public String user;

		private String iban;

		private String pin;

		@JsonProperty
		String getIban() {
			return seal(this.iban);
		}

		@JsonProperty
		void setIban(String iban) {
			this.iban = iban;
		}

		@JsonProperty
		String getPin() {
			return seal(this.pin);
		}

		@JsonProperty
		void setPin(String pin) {
			this.pin = pin;
		}

		private static String seal(String text) {
			return (text != null) ? HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8)) : null;
		}

	}

	static class Traced extends Migrated {

		final transient UUID reading = UUID.randomUUID();

	}

	/** Is written with a random nonce, and also reads plain text. */
	record Iban(String plain) {

		@JsonCreator(mode = JsonCreator.Mode.DELEGATING)
		static Iban decode(String text) {
			return new Iban((text.startsWith("encoded:"))
					? new String(HexFormat.of().parseHex(text.split(":", -1)[2]), StandardCharsets.UTF_8) : text);
		}

		@JsonValue
		String encode() {
			return "encoded:" + UUID.randomUUID() + ":"
					+ HexFormat.of().formatHex(this.plain.getBytes(StandardCharsets.UTF_8));
		}

	}

	record Chain(Parcel parcel, Chain next) {
	}

	static class Label {

		@JsonUnwrapped
		public Parcel parcel;

		public String note;

	}

	public record Stamped(String name) {

		public UUID getNonce() {
			return UUID.randomUUID();
		}

	}

	record Login(String user, @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String token) {
	}

	record KeyedLogin(@JobKey String user, @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) String token) {
	}

	static class Setters {

		final Map<String, Object> values = new HashMap<>();

		@JsonAnySetter
		void set(String name, Object value) {
			this.values.put(name, value);
		}

	}

	record Greeting(String salutation, int copies) {

		Greeting {
			salutation = "Dear " + salutation;
		}

	}

	public record Unwritable(String name, Parcel parcel) {

		public String getCity() {
			return this.parcel.city();
		}

	}

	record Renamed(String firstName, @JsonAlias("surname") String lastName) {
	}

	@JsonIgnoreProperties(ignoreUnknown = true)
	record Tolerant(Parcel parcel) {
	}

}
