package dev.workhorse.internal.json;

import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Compares a value with its copy from a JSON round trip, and finds what a mapper has
 * omitted, masked or rounded. It leaves out the fields that {@link LostProperties}
 * reports.
 */
final class RewrittenValues {

	private int remaining = UnusualValues.MAX_VISITED_VALUES;

	private int depth;

	/**
	 * The copies whose fields have been compared. An object that two fields share has a
	 * copy for each, and only one of them may be rewritten.
	 */
	private final Set<Object> visitedCopies = Collections.newSetFromMap(new IdentityHashMap<>());

	private final Set<Field> fields = new LinkedHashSet<>();

	private RewrittenValues() {
	}

	/**
	 * Find the fields, at any depth, whose values differ in the copy.
	 */
	static Set<Field> fieldsBetween(Object given, @Nullable Object copy) {
		RewrittenValues comparison = new RewrittenValues();
		comparison.compare(given, copy);
		return comparison.fields;
	}

	/**
	 * Whether a value that has no fields, such as a number or a map, differs in the copy.
	 */
	static boolean differs(Object given, @Nullable Object copy) {
		return new RewrittenValues().compare(given, copy);
	}

	/**
	 * Compare two values, and collect the differing fields of the objects among them.
	 * @return whether they differ in anything but such fields
	 */
	private boolean compare(@Nullable Object given, @Nullable Object copy) {
		if (given == null || copy == null || this.remaining-- <= 0 || this.depth >= UnusualValues.MAX_DEPTH) {
			return false;
		}
		this.depth++;
		boolean differs = compareByKind(given, copy);
		this.depth--;
		return differs;
	}

	private boolean compareByKind(Object given, Object copy) {
		if (given instanceof Map<?, ?> map && copy instanceof Map<?, ?> copied) {
			return compareEntries(map, copied);
		}
		if (given instanceof List<?> elements && copy instanceof List<?> copies) {
			return compareElements(elements, copies);
		}
		if (given instanceof Object[] elements && copy instanceof Object[] copies) {
			return compareElements(Arrays.asList(elements), Arrays.asList(copies));
		}
		if (given instanceof Optional<?> content && copy instanceof Optional<?> copied) {
			return compare(content.orElse(null), copied.orElse(null));
		}
		if (given instanceof Number number && copy instanceof Number copied) {
			return !isSameNumber(number, copied);
		}
		// A copy of another class was read as untyped JSON, so it does not show what a
		// handler gets that declares the type.
		if (given instanceof Collection || given.getClass() != copy.getClass()) {
			return false;
		}
		if (this.visitedCopies.add(copy)) {
			compareFields(given, copy);
		}
		return isOtherTimeOrText(given, copy);
	}

	private boolean compareEntries(Map<?, ?> given, Map<?, ?> copy) {
		boolean differs = copy.size() < given.size();
		for (Map.Entry<?, ?> entry : given.entrySet()) {
			differs |= compare(entry.getValue(), copy.get(entry.getKey()));
		}
		return differs;
	}

	private boolean compareElements(List<?> given, List<?> copy) {
		if (given.size() != copy.size()) {
			return true;
		}
		boolean differs = false;
		for (int i = 0; i < given.size() && this.remaining > 0; i++) {
			differs |= compare(given.get(i), copy.get(i));
		}
		return differs;
	}

	private void compareFields(Object given, Object copy) {
		for (StateField state : StateField.of(given.getClass())) {
			// A getter that supplies a default or normalizes hides the difference.
			if (state.isWritten() && isRewritten(state.read(given), state.read(copy))
					&& isRewritten(state.callGetter(given), state.callGetter(copy))) {
				this.fields.add(state.field());
			}
		}
	}

	private boolean isRewritten(@Nullable Object value, @Nullable Object copied) {
		if (UnusualValues.mayLoadLazily(value)) {
			return false;
		}
		if (value == null) {
			// An omitted null leaves the field's initial value. Jackson has its own
			// objects for null, such as an empty Optional, so only scalars count.
			return copied != null && !LostProperties.isUnset(copied)
					&& (LostProperties.isScalar(copied) || copied instanceof Boolean);
		}
		if (LostProperties.isUnset(copied) && !LostProperties.isUnset(value)) {
			return false;
		}
		return copied == null || compare(value, copied);
	}

	// Untyped JSON gives a number another class, such as Double for a Float.
	private static boolean isSameNumber(Number given, Number copy) {
		if (given instanceof BigDecimal decimal && copy instanceof BigDecimal copied) {
			return decimal.compareTo(copied) == 0;
		}
		return (given instanceof Float) ? Float.compare(given.floatValue(), copy.floatValue()) == 0
				: Double.compare(given.doubleValue(), copy.doubleValue()) == 0;
	}

	private static boolean isOtherTimeOrText(Object given, Object copy) {
		// A mapper's time zone changes the offset, but not the instant.
		if (given instanceof OffsetDateTime time) {
			return !time.isEqual((OffsetDateTime) copy);
		}
		if (given instanceof ZonedDateTime time) {
			return !time.isEqual((ZonedDateTime) copy);
		}
		boolean comparable = given instanceof String || given instanceof Boolean || given instanceof Enum
				|| given instanceof Temporal || given.getClass() == Date.class;
		return comparable && !given.equals(copy);
	}

}
