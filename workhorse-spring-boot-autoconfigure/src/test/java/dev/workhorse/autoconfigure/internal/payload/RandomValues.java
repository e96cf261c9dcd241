package dev.workhorse.autoconfigure.internal.payload;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Draws the members of payloads, and prefers awkward values.
 *
 * @param random the source of the draws
 */
record RandomValues(Random random) {

	@SafeVarargs
	final <T> T oneOf(T... choices) {
		return choices[this.random.nextInt(choices.length)];
	}

	<T> T orNull(T value) {
		return (this.random.nextInt(5) == 0) ? null : value;
	}

	String text() {
		return oneOf("", " ", "null", "007", "a.b[0]", "\"x\": \\,\r\n", "Zoë 🐎", "text " + number());
	}

	int number() {
		return oneOf(0, -1, Integer.MIN_VALUE, Integer.MAX_VALUE, this.random.nextInt(2_000));
	}

	BigDecimal decimal() {
		return oneOf(new BigDecimal("1.10"), new BigDecimal("20000000.0"), new BigDecimal("1E+30"),
				new BigDecimal(new BigInteger(100, this.random), this.random.nextInt(40)));
	}

	OffsetDateTime time() {
		return Instant.ofEpochSecond(this.random.nextInt(), oneOf(0, 120_000_000, 123_456_789))
			.atOffset(ZoneOffset.of(oneOf("Z", "+01:00", "-09:30")));
	}

	<T> List<T> list(Supplier<T> items) {
		return Stream.generate(() -> orNull(items.get())).limit(this.random.nextInt(4)).toList();
	}

	<T> Map<String, T> map(Supplier<T> values) {
		Map<String, T> map = new HashMap<>();
		list(values).forEach((value) -> map.put(text(), value));
		return map;
	}

	Object json() {
		return switch (this.random.nextInt(6)) {
			case 0 -> list(this::json);
			case 1 -> map(this::json);
			default -> this.<Object>oneOf(text(), number(), decimal(), this.random.nextLong(), true);
		};
	}

}
