package dev.workhorse.internal.exceptions;

import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonProperty.Access;
import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.exceptions.PlainData.AsJson;
import org.junit.jupiter.api.Test;

import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.util.SerializationUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchException;

class StoredExceptionsTests {

	private final StoredExceptions exceptions = new StoredExceptions(CoreDatabase.CODEC);

	private final List<String> omitted = new ArrayList<>();

	@Test
	void copyHasTheClassTheCausesAndThePlainData() throws IOException {
		Declined original = new Declined(List.of(new BigDecimal("1.50"), Instant.EPOCH, DayOfWeek.MONDAY,
				Map.of("card", new Card("visa", 4711)), new TreeMap<>(Map.of("a", 1)).keySet()));
		original.reason = new Reason();
		original.reason.code = "stolen";
		original.initCause(new SQLException("refused", "23505"));
		Declined copy = (Declined) copy(original);
		assertThat(copy).hasMessage("declined").isNotSameAs(original);
		assertThat(copy.details).isEqualTo(original.details);
		assertThat(copy.reason.code).isEqualTo("stolen");
		assertThat(((SQLException) copy.getCause()).getSQLState()).isEqualTo("23505");
		assertThat(this.omitted).isEmpty();
	}

	private Exception copy(Exception original) throws IOException {
		return this.exceptions.read(this.exceptions.write(original), this.omitted::add);
	}

	@Test
	void exceptionThatWouldLoseAMemberIsRefusedEvenAsACause() {
		Declined declined = new Declined(new File("a"));
		for (Exception exception : List.of(declined, new QueryTimeoutException("wraps", declined))) {
			assertThatIOException().isThrownBy(() -> copy(exception))
				.withMessageContainingAll("Declined", "java.io.File");
		}
	}

	@Test
	void memberOfAKnownLibrarysExceptionIsLeftOutAndNamed() throws IOException {
		Exception original = new ConversionFailedException(null, TypeDescriptor.valueOf(int.class), new File("a"),
				null);
		assertThat(((ConversionFailedException) copy(original)).getValue()).isNull();
		assertThat(this.omitted).contains("java.io.File");
	}

	@Test
	void messageThatTheJvmComputesIsKept() throws IOException {
		Exception original = catchException(() -> new Declined(null).details.toString());
		assertThat(copy(original)).hasMessage(original.getMessage());
		assertThat(copy(new NullPointerException()).getMessage()).isNull();
	}

	@Test
	void recordThatWouldChangeIsRefused() {
		assertThatIOException().isThrownBy(() -> copy(new Declined(new Masked("secret"))));
	}

	@Test
	void longChainOfCausesIsRefused() {
		Exception chain = new Exception();
		for (int i = 0; i < 200; i++) {
			chain = new Exception("wraps", chain);
		}
		Exception outermost = chain;
		assertThatIOException().isThrownBy(() -> copy(outermost));
	}

	@Test
	void exceptionIsReadAfterItsClassHasGotAnotherSerialVersion() throws IOException {
		byte[] bytes = serialize(new Declined("kept"));
		String name = Declined.class.getName();
		bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(name) + name.length()]++;
		assertThat(((Declined) read(bytes)).details).isEqualTo("kept");
	}

	@Test
	void storedBytesRebuildNoOtherClass() {
		assertThatIOException().isThrownBy(() -> read(serialize(new Declined(new File("a")))))
			.withMessageContaining("java.io.File; class invalid for deserialization");
		// The instance shares its descriptor with the class that is only named.
		assertThatIOException().isThrownBy(() -> read(serialize(new Declined(List.of(File.class, new File("a"))))))
			.withMessageContaining("java.io.File; class invalid for deserialization");
		assertThatIOException().isThrownBy(() -> read(serialize(new Declined(new Receipt(7)))))
			.withMessageContaining("Receipt; class invalid for deserialization");
		assertThatIOException().isThrownBy(() -> read(serialize(new Declined(new AsJson("java.io.File", "\"a\"")))))
			.withMessageContaining("declares no field");
	}

	@Test
	void copyKeepsARecordAndAClassThatAreSerializable() throws IOException {
		List<Object> details = List.of(new Receipt(7), File.class);
		assertThat(((Declined) copy(new Declined(details))).details).isEqualTo(details);
	}

	private static byte[] serialize(Exception exception) {
		return SerializationUtils.serialize(exception);
	}

	private Exception read(byte[] bytes) throws IOException {
		return this.exceptions.read("{\"java\": \"" + Base64.getEncoder().encodeToString(bytes) + "\"}",
				this.omitted::add);
	}

	record Receipt(int number) implements Serializable {
	}

	static final class Declined extends Exception {

		final Object details;

		Reason reason;

		Declined(Object details) {
			super("declined");
			this.details = details;
		}

	}

	record Card(String brand, int lastDigits) {
	}

	record Masked(@JsonProperty(access = Access.WRITE_ONLY) String number) {
	}

	public static final class Reason {

		public String code;

	}

}
