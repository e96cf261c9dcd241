package dev.workhorse.autoconfigure.internal.payload;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.Month;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.workhorse.payload.PayloadCodec;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which mapper reads if only Jackson 2 stores amounts as cents and reads
 * placeholders as null.
 */
@ExtendWith(OutputCaptureExtension.class)
class ChosenMapperTests {

	private static final BigDecimal AMOUNT = new BigDecimal("12.50");

	private static final String CHOSEN = "workhorse.payload.mapper=jackson2";

	private static final String OTHER = "workhorse.payload.mapper=jackson3";

	private static final String SNAKE_CASE = "spring.jackson2.property-naming-strategy=SNAKE_CASE";

	@ParameterizedTest
	@ValueSource(strings = { "always", "non_null" })
	void chosenMapperReadsAlthoughItDropsAValue(String inclusion, CapturedOutput output) {
		PayloadCodec codec = codec(CHOSEN, "spring.jackson2.default-property-inclusion=" + inclusion);
		Payment read = new Payment(AMOUNT, null);
		for (String note : List.of("", "n/a")) {
			Payment sent = new Payment(AMOUNT, note);
			assertThat(codec.read(codec.write(sent), Payment.class)).isEqualTo(read);
			assertThat(codec.readInOrder(codec.write(Ledger.of(sent)), Ledger.class)).isEqualTo(Ledger.of(read));
		}
		assertThat(codec.read(codec.write(new Refund(AMOUNT, "")), Booking.class)).isEqualTo(new Refund(AMOUNT, null));
		assertThat(output).doesNotContain("with Jackson 3");
	}

	@Test
	void chosenMapperReadsKeysThatLookLikeTheOthers() {
		PayloadCodec codec = codec(CHOSEN);
		String json = codec
			.write(Map.of("amount", AMOUNT, "month", "MARCH", "titles", Map.of("Days", "x"), "removed", 1));
		assertThat(codec.read(json, Rent.class)).isEqualTo(new Rent(AMOUNT, Month.MARCH, Map.of(ChronoUnit.DAYS, "x")));
	}

	@Test
	void otherMapperReadsNamesThatOnlyItKnows() {
		PayloadCodec codec = codec(CHOSEN, SNAKE_CASE);
		PayloadCodec three = BootMappers.codec(BootMappers.THREE);
		Ledger ledger = Ledger.of(new Payment(AMOUNT, ""));
		assertThat(codec.read(three.write(ledger), Ledger.class)).isEqualTo(ledger);
		Refund refund = new Refund(AMOUNT, "late");
		assertThat(codec.read(three.write(refund), Booking.class)).isEqualTo(refund);
	}

	@Test
	void otherMapperReadsAKindOfValueThatOnlyItWrites() {
		PayloadCodec codec = codec(OTHER, "spring.jackson2.serialization.write-dates-as-timestamps=true",
				"spring.jackson2.deserialization.read-date-timestamps-as-nanoseconds=false");
		assertThat(codec.read("{\"amount\":1250,\"at\":1767225600000,\"removed\":1}", Receipt.class))
			.isEqualTo(new Receipt(AMOUNT, Instant.parse("2026-01-01T00:00:00Z")));
	}

	@Test
	void otherMapperReadsIfTheChosenOneFails() {
		PayloadCodec codec = codec(OTHER, "spring.jackson2.date-format=dd.MM.yyyy");
		assertThat(codec.read("\"01.01.1970\"", Date.class)).isEqualTo(Date.from(Instant.EPOCH));
	}

	@Test
	void kindOfAValueShowsItsMapper() {
		assertThat(codec(OTHER).read("{\"amount\":1250,\"month\":\"MARCH\",\"titles\":{}}", Rent.class))
			.isEqualTo(new Rent(AMOUNT, Month.MARCH, Map.of()));
	}

	@Test
	void blankTextIsNoEvidence() {
		PayloadCodec codec = codec(OTHER);
		assertThat(codec.read("{\"amount\":1250,\"month\":\"MARCH\",\"note\":\"\"}", Noted.class))
			.isEqualTo(new Noted(AMOUNT, Month.MARCH, null));
	}

	@Test
	void readingWithTheOtherMapperIsLoggedOnce(CapturedOutput output) {
		PayloadCodec codec = codec(CHOSEN, SNAKE_CASE);
		for (int i = 0; i < 2; i++) {
			codec.read("{\"amount\":12.50,\"userNote\":\"rent\"}", Payment.class);
		}
		assertThat(output).containsOnlyOnce(Payment.class.getName() + " with Jackson 3");
	}

	private static PayloadCodec codec(String... properties) {
		return BootMappers.codec(BootMappers.BOTH.withBean(SimpleModule.class, ChosenMapperTests::module), properties);
	}

	private static SimpleModule module() {
		return new SimpleModule("shop").addSerializer(BigDecimal.class, new JsonSerializer<>() {

			@Override
			public void serialize(BigDecimal amount, JsonGenerator json, SerializerProvider context)
					throws IOException {
				json.writeNumber(amount.movePointRight(2).longValue());
			}

		}).addDeserializer(BigDecimal.class, new JsonDeserializer<>() {

			@Override
			public BigDecimal deserialize(JsonParser json, DeserializationContext context) throws IOException {
				return BigDecimal.valueOf(json.getLongValue(), 2);
			}

		}).addDeserializer(String.class, new JsonDeserializer<>() {

			@Override
			public @Nullable String deserialize(JsonParser json, DeserializationContext context) throws IOException {
				return (json.getText().isBlank() || json.getText().equals("n/a")) ? null : json.getText();
			}

		});
	}

	record Payment(BigDecimal amount, @Nullable String userNote) {
	}

	record Ledger(List<Payment> open, Map<String, Payment> paid, Optional<Payment> last) {

		static Ledger of(Payment payment) {
			return new Ledger(List.of(payment), Map.of("ada", payment), Optional.of(payment));
		}

	}

	record Receipt(BigDecimal amount, Instant at) {
	}

	record Rent(BigDecimal amount, Month month, Map<ChronoUnit, String> titles) {
	}

	record Noted(BigDecimal amount, Month month, @Nullable String note) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes(@JsonSubTypes.Type(Refund.class))
	sealed interface Booking {

	}

	record Refund(BigDecimal amount, @Nullable String userNote) implements Booking {
	}

}
