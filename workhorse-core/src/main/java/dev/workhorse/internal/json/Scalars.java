package dev.workhorse.internal.json;

import java.math.BigDecimal;
import java.net.URI;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Calendar;
import java.util.Currency;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;

import dev.workhorse.payload.internal.FullerForms;
import org.jspecify.annotations.Nullable;

/**
 * Compares the JDK's values that have no members of their own in JSON.
 */
final class Scalars {

	private static final List<Class<?>> TYPES = List.of(String.class, Boolean.class, Character.class, Number.class,
			Enum.class, UUID.class, TemporalAccessor.class, TemporalAmount.class, ZoneId.class, Date.class,
			Calendar.class, URI.class, Locale.class, Currency.class, OptionalInt.class, OptionalLong.class,
			OptionalDouble.class);

	private static final ClassValue<Boolean> IS_SCALAR = new ClassValue<>() {
		@Override
		protected Boolean computeValue(Class<?> type) {
			return Enum.class.isAssignableFrom(type) || (type.isArray() && type.getComponentType().isPrimitive())
					|| FullerForms.isPath(type) || (type.getName().startsWith("java.")
							&& TYPES.stream().anyMatch((scalar) -> scalar.isAssignableFrom(type)));
		}
	};

	private Scalars() {
	}

	static boolean isScalar(@Nullable Object value) {
		return value instanceof String || (value != null && IS_SCALAR.get(value.getClass()));
	}

	/**
	 * Compare a scalar with a copy of its class or a superclass.
	 */
	@SuppressWarnings("JavaUtilDate")
	static Fidelity compare(Object given, Object copy) {
		if (given instanceof OffsetDateTime time && copy instanceof OffsetDateTime copied) {
			return compareTimes(time.toZonedDateTime(), copied.toZonedDateTime());
		}
		if (given instanceof ZonedDateTime time && copy instanceof ZonedDateTime copied) {
			return compareTimes(time, copied);
		}
		boolean same;
		if (given instanceof BigDecimal decimal && copy instanceof BigDecimal copied) {
			same = decimal.compareTo(copied) == 0;
		}
		else if (given instanceof Number || given instanceof Time) {
			// An atomic number has no equals, and a time of day has no date.
			same = given.toString().equals(copy.toString());
		}
		else if (given instanceof Date date && copy instanceof Date copied && !(copy instanceof Timestamp)) {
			same = date.getTime() == copied.getTime();
		}
		else if (given instanceof Calendar calendar && copy instanceof Calendar copied) {
			same = calendar.compareTo(copied) == 0;
		}
		else {
			same = Objects.deepEquals(given, copy);
		}
		return (same) ? Fidelity.EXACT : Fidelity.CHANGED;
	}

	private static Fidelity compareTimes(ZonedDateTime given, ZonedDateTime copy) {
		if (!given.isEqual(copy)) {
			return Fidelity.CHANGED;
		}
		if (!given.getZone().getRules().isFixedOffset()) {
			return (given.getZone().equals(copy.getZone())) ? Fidelity.EXACT : Fidelity.CHANGED;
		}
		// A mapper's time zone changes an offset, but not the instant.
		return (given.getOffset().equals(copy.getOffset())) ? Fidelity.EXACT : Fidelity.CLOSE;
	}

}
