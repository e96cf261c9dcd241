package dev.workhorse.internal.json;

import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

/**
 * Picks the parts of a value that are worth a JSON round trip. A mapper omits or rounds
 * only some values, such as an empty list or a third decimal place, so the first value of
 * a class may arrive intact while later ones do not. Each field is therefore tried once
 * with each such shape of value.
 */
final class UnusualValues {

	/** The max number of values that are visited inside one payload. */
	static final int MAX_VISITED_VALUES = 1_000;

	/** Further payloads of a class are not visited, so that they cost nothing. */
	private static final int MAX_PAYLOADS_PER_CLASS = 1_000;

	private static final int MAX_DISTINGUISHED_SCALE = 10;

	private final Map<Class<?>, AtomicInteger> payloadCounts = new ConcurrentHashMap<>();

	private final Set<Sighting> sightings = ConcurrentHashMap.newKeySet();

	/**
	 * Find the samples to try: each object with a field whose value has a new shape.
	 * Outside of any object, the sample is the number or time itself, or a map with only
	 * the unusual entry. A whole map is no sample, because the types of its values are
	 * unknown.
	 * @return the samples, compared by identity
	 */
	Set<Object> findIn(Object payload) {
		AtomicInteger count = this.payloadCounts.computeIfAbsent(payload.getClass(), (type) -> new AtomicInteger());
		if (count.get() >= MAX_PAYLOADS_PER_CLASS) {
			return Collections.emptySet();
		}
		count.incrementAndGet();
		Search search = new Search();
		try {
			search.visit(null, payload, false);
		}
		catch (RuntimeException | LinkageError ex) {
			// A field that the mapper skips may be a lazy collection that cannot load.
			count.set(MAX_PAYLOADS_PER_CLASS);
		}
		return search.samples;
	}

	/**
	 * Describe the digits of a decimal number or time, which a mapper may cut off.
	 * @return the description, {@code null} for other values
	 */
	private static @Nullable String describeDigits(@Nullable Object value) {
		if (value instanceof BigDecimal decimal) {
			return "scale " + Math.max(0, Math.min(decimal.stripTrailingZeros().scale(), MAX_DISTINGUISHED_SCALE));
		}
		if ((value instanceof Double || value instanceof Float) && Double.isFinite(((Number) value).doubleValue())) {
			return describeDigits(new BigDecimal(value.toString()));
		}
		if (value != null && value.getClass() == Date.class) {
			return describeDigits(((Date) value).toInstant());
		}
		if (value instanceof Temporal time && time.isSupported(ChronoField.NANO_OF_SECOND)) {
			return describeDigits(BigDecimal.valueOf(time.getLong(ChronoField.NANO_OF_SECOND), 9));
		}
		return null;
	}

	/**
	 * One pass over a payload.
	 */
	private final class Search {

		private final Set<Object> samples = Collections.newSetFromMap(new IdentityHashMap<>());

		private int remaining = MAX_VISITED_VALUES;

		void visit(@Nullable Member member, @Nullable Object value, boolean inMap) {
			if (this.remaining-- <= 0) {
				return;
			}
			if (member != null) {
				sampleMember(member, value, inMap);
			}
			else {
				sampleLooseValue(value, inMap);
			}
			if (value instanceof Map<?, ?> map) {
				visitAll(member, map.values(), true);
			}
			else if (value instanceof Collection<?> elements) {
				visitAll(member, elements, false);
			}
			else if (value instanceof Object[] elements) {
				visitAll(member, Arrays.asList(elements), false);
			}
			else if (value instanceof Optional<?> content) {
				visitAll(member, content.stream().toList(), false);
			}
			else if (value != null && !LostProperties.isScalar(value)) {
				visitFields(value);
			}
		}

		private void visitAll(@Nullable Member member, Collection<?> values, boolean inMap) {
			Iterator<?> iterator = values.iterator();
			while (this.remaining > 0 && iterator.hasNext()) {
				visit(member, iterator.next(), inMap);
			}
		}

		private void visitFields(Object owner) {
			for (StateField state : StateField.of(owner.getClass())) {
				if (state.isWritten()) {
					visit(new Member(owner, state.field()), state.read(owner), false);
				}
			}
		}

		private void sampleMember(Member member, @Nullable Object value, boolean inMap) {
			String shape = (LostProperties.isUnset(value)) ? "unset" : describeDigits(value);
			// A serializer that masks is chosen by a class or by an annotation.
			if (shape == null && value != null
					&& (!LostProperties.isScalar(value) || member.field().getAnnotations().length > 0)) {
				shape = "set";
			}
			if (shape != null && isNew(member.field(), value, inMap, shape)) {
				this.samples.add(member.owner());
			}
		}

		private void sampleLooseValue(@Nullable Object value, boolean inMap) {
			String digits = describeDigits(value);
			if (inMap && LostProperties.isUnset(value)) {
				if (isNew(null, value, true, "unset")) {
					this.samples.add(Collections.singletonMap("entry", value));
				}
			}
			else if (digits != null && isNew(null, value, false, digits)) {
				this.samples.add(value);
			}
		}

		private boolean isNew(@Nullable Field field, @Nullable Object value, boolean inMap, String shape) {
			return UnusualValues.this.sightings
				.add(new Sighting(field, inMap, (value != null) ? value.getClass() : null, shape));
		}

	}

	/**
	 * A field of one object.
	 */
	private record Member(Object owner, Field field) {
	}

	/**
	 * A shape of value that has been tried. It never contains the value.
	 */
	private record Sighting(@Nullable Field field, boolean inMap, @Nullable Class<?> type, String shape) {
	}

}
