package dev.workhorse.payload.internal;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Refuses to read a stored number with a fraction as a whole number. Jackson would cut
 * 12.99 to 12. Its own switch for that would also refuse 12.00, which loses nothing.
 */
public final class WholeNumbers {

	/** The message for a refused number. */
	public static final String REFUSAL = "the number has a fraction, which a whole number would lose";

	private static final Set<Class<?>> TYPES = Set.of(byte.class, short.class, int.class, long.class, Byte.class,
			Short.class, Integer.class, Long.class, BigInteger.class, OptionalInt.class, OptionalLong.class,
			AtomicInteger.class, AtomicLong.class, short[].class, int[].class, long[].class);

	private WholeNumbers() {
	}

	/**
	 * Whether a deserializer is Jackson's own for a whole number, or for an array of
	 * them.
	 */
	public static boolean appliesTo(Class<?> type, Object deserializer) {
		return TYPES.contains(type) && ExactTimes.isStandard(deserializer);
	}

	public static boolean hasFraction(BigDecimal number) {
		return number.stripTrailingZeros().scale() > 0;
	}

}
