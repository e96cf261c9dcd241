package dev.workhorse.autoconfigure.internal.payload;

import java.util.stream.Stream;

import dev.workhorse.internal.json.ReadBack;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.assertj.core.api.ThrowableAssertAlternative;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Writes values as a request does, and reads them as a handler does.
 *
 * @param codec the application's codec
 */
record StoredValues(PayloadCodec codec) {

	static StoredValues withSettings(int jackson, String... settings) {
		String prefix = (jackson == 2) ? "spring.jackson2." : "spring.jackson.";
		String[] properties = Stream.of(settings).map(prefix::concat).toArray(String[]::new);
		return new StoredValues(BootMappers.codec((jackson == 2) ? BootMappers.TWO : BootMappers.THREE, properties));
	}

	String json(Object value) {
		return new ReadBack(this.codec).exactJson(value, this.codec.write(value), null, () -> false);
	}

	@SuppressWarnings("unchecked")
	<T> T received(T value) {
		return (T) this.codec.read(json(value), value.getClass());
	}

	void assertArrives(Object value) {
		assertThat(received(value)).isEqualTo(value);
	}

	void assertStoredAsWritten(Object value) {
		assertThat(json(value)).isEqualTo(this.codec.write(value));
	}

	ThrowableAssertAlternative<PayloadException> assertRefused(Object value, String member) {
		return assertThatExceptionOfType(PayloadException.class).isThrownBy(() -> json(value))
			.withMessageStartingWith(member + " would change")
			.withMessageNotContaining("s3cret")
			.withNoCause();
	}

}
