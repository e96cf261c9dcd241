package dev.workhorse.autoconfigure.internal.payload;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.payload.PayloadCodec;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests losses that the first value of a class does not show.
 */
class LaterLossesTests {

	private final StoredValues stored = new StoredValues(new Jackson2PayloadCodec());

	static List<Arguments> losses() {
		Parcel plain = new Parcel(null, true);
		Parcel coded = new Parcel("s3cret", true);
		return List.of(Arguments.of(plain, coded, "Parcel.code"),
				Arguments.of(plain, new Parcel(null, false), "Parcel.insured"),
				Arguments.of(new Order(List.of()), new Order(List.of(plain, coded)), "Parcel.code"),
				Arguments.of(new Depot(Map.of()), new Depot(Map.of("a", plain, "b", coded)), "Parcel.code"),
				Arguments.of(new Envelope<>(plain), new Envelope<>(coded), "Parcel.code"),
				Arguments.of(List.of(plain), List.of(plain, coded), "Parcel.code"),
				Arguments.of(new Shelf(Set.of(plain)), new Shelf(Set.of(plain, coded)), "Parcel.code"),
				Arguments.of(new Receipt(0), new Receipt(7), "Receipt.number"));
	}

	@ParameterizedTest
	@MethodSource("losses")
	void lossIsRefusedWheneverItHappens(Object harmless, Object lossy, String member) {
		for (int i = 0; i < 2; i++) {
			this.stored.assertStoredAsWritten(harmless);
			this.stored.assertRefused(lossy, member);
		}
	}

	@Test
	void eachSoundValueIsReadBackOnce() {
		PayloadCodec codec = this.stored.codec();
		AtomicInteger reads = new AtomicInteger();
		StoredValues counted = new StoredValues(new PayloadCodec() {

			@Override
			public String write(@Nullable Object value) {
				return codec.write(value);
			}

			@Override
			public @Nullable Object read(String json, Type type) {
				reads.incrementAndGet();
				return codec.read(json, type);
			}

		});
		for (int i = 0; i < 100; i++) {
			counted.assertStoredAsWritten(new Sound(i, (i % 2 == 0) ? null : "note"));
		}
		assertThat(reads).hasValue(100);
	}

	record Sound(int id, @Nullable String note) {
	}

	record Shelf(Set<Parcel> parcels) {
	}

	record Order(List<Parcel> parcels) {
	}

	record Depot(Map<String, Parcel> parcels) {
	}

	record Envelope<T>(T content) {
	}

	record Receipt(@JsonProperty(access = JsonProperty.Access.READ_ONLY) int number) {
	}

	static class Parcel {

		public int weight;

		private final @Nullable String code;

		private final boolean insured;

		Parcel() {
			this(null, true);
		}

		Parcel(@Nullable String code, boolean insured) {
			this.code = code;
			this.insured = insured;
		}

		@Override
		public String toString() {
			return (this.code != null && this.insured) ? "coded" : "plain";
		}

	}

}
