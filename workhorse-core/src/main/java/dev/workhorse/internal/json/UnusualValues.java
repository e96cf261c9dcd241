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
import java.util.List;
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

	/**
	 * Deeper values are not visited, because the caller's thread may have a small stack.
	 */
	static final int MAX_DEPTH = 64;

	/** Further payloads of a class are not visited, so that they cost nothing. */
	private static final int MAX_PAYLOADS_PER_CLASS = 1_000;

	private static final int MAX_DISTINGUISHED_SCALE = 10;

	private static final List<String> PLAIN_COLLECTION_PREFIXES = List.of("java.", "kotlin.");

	private final Map<Class<?>, AtomicInteger> payloadCounts = new ConcurrentHashMap<>();

	private final Set<Sighting> sightings = ConcurrentHashMap.newKeySet();

	/**
	 * Find the samples to try: each outermost object that contains a value of a new
	 * shape. A part would be written without the annotations of its owner. Outside of any
	 * object, the sample is the number or time itself, or a map with only the unusual
	 * entry. A whole map is no sample, because the types of its values are unknown.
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
			// A plain collection may wrap a lazy one that cannot load.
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
			String fraction = describeDigits(BigDecimal.valueOf(time.getLong(ChronoField.NANO_OF_SECOND), 9));
			boolean hasSeconds = time.isSupported(ChronoField.SECOND_OF_MINUTE)
					&& time.get(ChronoField.SECOND_OF_MINUTE) != 0;
			return (hasSeconds) ? "seconds, " + fraction : fraction;
		}
		return null;
	}

	/**
	 * Whether a value is a collection that a look may load, as those of JPA entities are.
	 * The mapper need not write it.
	 */
	static boolean mayLoadLazily(@Nullable Object value) {
		return (value instanceof Collection || value instanceof Map)
				&& PLAIN_COLLECTION_PREFIXES.stream().noneMatch(value.getClass().getName()::startsWith);
	}

	static boolean isJackson3Node(Object value) {
		return value.getClass().getName().startsWith("tools.jackson.databind.node.");
	}

	/**
	 * One pass over a payload.
	 */
	private final class Search {

		private final Set<Object> samples = Collections.newSetFromMap(new IdentityHashMap<>());

		/**
		 * The objects whose fields have been visited. A shared number or list is still
		 * sampled for each field that has it, because each may be written in its own way.
		 */
		private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

		private int remaining = MAX_VISITED_VALUES;

		private int depth;

		void visit(@Nullable Member member, @Nullable Object value, boolean inMap) {
			if (this.remaining-- <= 0 || this.depth >= MAX_DEPTH || (member != null && mayLoadLazily(value))) {
				return;
			}
			if (value != null && isJackson3Node(value)) {
				sampleIfNew(value, new Sighting(null, null, false, value.getClass(), "node"));
				return;
			}
			if (member != null) {
				sampleMember(member, value, inMap);
			}
			else {
				sampleLooseValue(value, inMap);
			}
			this.depth++;
			visitParts(member, value);
			this.depth--;
		}

		private void visitParts(@Nullable Member member, @Nullable Object value) {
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
			else if (value != null && !LostProperties.isScalar(value) && this.visited.add(value)) {
				visitFields(value, (member != null) ? member.sample() : null);
			}
		}

		private void visitAll(@Nullable Member member, Collection<?> values, boolean inMap) {
			Iterator<?> iterator = values.iterator();
			while (this.remaining > 0 && iterator.hasNext()) {
				visit(member, iterator.next(), inMap);
			}
		}

		private void visitFields(Object owner, @Nullable Object outerSample) {
			// A generic class cannot be read back without its type arguments.
			boolean readable = owner.getClass().getTypeParameters().length == 0;
			Object sample = (outerSample == null && readable) ? owner : outerSample;
			for (StateField state : StateField.of(owner.getClass())) {
				if (state.isWritten()) {
					visit(new Member(sample, state.field()), state.read(owner), false);
				}
			}
		}

		private void sampleMember(Member member, @Nullable Object value, boolean inMap) {
			Object sample = member.sample();
			if (sample == null) {
				return;
			}
			sampleIfNew(sample, new Sighting(sample.getClass(), null, false, null, "first"));
			String shape = (LostProperties.isUnset(value)) ? "unset" : describeDigits(value);
			// A serializer that masks is chosen by a class or by an annotation.
			if (shape == null && value != null
					&& (!LostProperties.isScalar(value) || member.field().getAnnotations().length > 0)) {
				shape = "set";
			}
			if (shape != null) {
				sampleIfNew(sample, new Sighting(sample.getClass(), member.field(), inMap, classOf(value), shape));
			}
		}

		private void sampleLooseValue(@Nullable Object value, boolean inMap) {
			String digits = describeDigits(value);
			if (inMap && !mayLoadLazily(value) && LostProperties.isUnset(value)) {
				sampleIfNew(Collections.singletonMap("entry", value),
						new Sighting(null, null, true, classOf(value), "unset"));
			}
			else if (value != null && digits != null) {
				sampleIfNew(value, new Sighting(null, null, false, value.getClass(), digits));
			}
		}

		private void sampleIfNew(Object sample, Sighting sighting) {
			if (UnusualValues.this.sightings.add(sighting)) {
				this.samples.add(sample);
			}
		}

		private static @Nullable Class<?> classOf(@Nullable Object value) {
			return (value != null) ? value.getClass() : null;
		}

	}

	/**
	 * A field, and the object that must be written to try it, if there is one.
	 */
	private record Member(@Nullable Object sample, Field field) {
	}

	/**
	 * A shape of value that has been tried. It never contains the value.
	 */
	private record Sighting(@Nullable Class<?> sampleType, @Nullable Field field, boolean inMap,
			@Nullable Class<?> valueType, String shape) {
	}

}
