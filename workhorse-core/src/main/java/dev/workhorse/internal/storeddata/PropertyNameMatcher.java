package dev.workhorse.internal.storeddata;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.payload.internal.CodecLog;
import org.jspecify.annotations.Nullable;

/**
 * Reads a stored property into a class's property whose name differs only in case and
 * separators, such as {@code user_id} into {@code userId}. Jackson reports an unknown
 * property only after it has created the object. Affected JSON is therefore read a second
 * time, by a mapper that calls {@link #renameToKnownNames}.
 */
public final class PropertyNameMatcher {

	private static final Pattern PREFIX_CHARACTER = Pattern.compile("[_.-]");

	/**
	 * The max number of unknown names that are remembered per class, because stored JSON
	 * can have any number of names.
	 */
	private static final int MAX_UNKNOWN_NAMES_PER_CLASS = 100;

	private static final int MAX_NAMES_IN_WARNING = 10;

	private final CodecLog log = new CodecLog();

	private final SetupWarnings warnings = SetupWarnings.shared();

	private final Map<Class<?>, UnknownNames> unknownNamesByClass = new ConcurrentHashMap<>();

	@SuppressWarnings("ThreadLocalUsage")
	private final ThreadLocal<@Nullable ReadAttempt> currentReadAttempt = new ThreadLocal<>();

	/**
	 * Read JSON normally, and read it again with renamed properties if it has unknown
	 * properties or cannot be read.
	 */
	public @Nullable Object read(Supplier<@Nullable Object> asStored, Supplier<@Nullable Object> respelled) {
		ReadAttempt reading = read(NameMatchingMode.AS_STORED, asStored);
		if (reading.needsSecondReading || reading.failure != null) {
			ReadAttempt second = read(NameMatchingMode.RESPELLING, respelled);
			reading = second.ifRenamedElse(reading);
			// A stored name with a prefix, such as _id, has not been renamed to id so
			// far. If the JSON could be read anyway, warn that the property was ignored.
			// Otherwise the JSON is read once more below, with such names renamed too.
			if (reading.failure == null) {
				second.prefixed.forEach(this::warnOfIgnoredProperty);
			}
		}
		if (reading.failure != null) {
			reading = read(NameMatchingMode.IGNORING_PREFIXES, respelled).ifRenamedElse(reading);
		}
		if (reading.failure != null) {
			throw reading.failure;
		}
		return reading.value;
	}

	private void warnOfIgnoredProperty(PrefixedProperty property) {
		this.warnings.report(SetupWarning.UNREAD_JSON,
				"Ignored the stored property '{}', so '{}' of {} is empty. Add @JsonAlias with the stored name, "
						+ "or list it in @JsonIgnoreProperties if you do not need it",
				PrintableText.of(property.stored()), property.expected(), property.type().getName());
	}

	private ReadAttempt read(NameMatchingMode mode, Supplier<@Nullable Object> reader) {
		ReadAttempt reading = new ReadAttempt(mode);
		ReadAttempt outer = this.currentReadAttempt.get();
		this.currentReadAttempt.set(reading);
		try {
			reading.value = reader.get();
		}
		catch (PayloadException ex) {
			reading.failure = ex;
		}
		finally {
			this.currentReadAttempt.set(outer);
		}
		return reading;
	}

	/**
	 * Record a property that the mapper is about to ignore.
	 * @return whether to report the property as unknown: true only the first time that it
	 * is still unknown when the JSON is read again with renamed properties, and only if
	 * it resembles no property of the class
	 */
	public boolean recordUnknown(Class<?> type, String name, Supplier<@Nullable Collection<Object>> known) {
		ReadAttempt reading = this.currentReadAttempt.get();
		if (reading == null) {
			return false;
		}
		UnknownNames names = this.unknownNamesByClass.computeIfAbsent(type,
				(key) -> new UnknownNames(
						KnownNames.of(type, Objects.requireNonNullElse(known.get(), List.of()), List.of()),
						ConcurrentHashMap.newKeySet(), ConcurrentHashMap.newKeySet()));
		List<String> expected = names.known()
			.namesResembling(name)
			.stream()
			.filter((each) -> !addsPrefix(name, each))
			.toList();
		if (reading.mode == NameMatchingMode.AS_STORED) {
			reading.needsSecondReading |= !expected.isEmpty() || addIfNewAndBelowLimit(names.seen(), name);
			return false;
		}
		boolean first = addIfNewAndBelowLimit(names.reported(), name);
		if (first && !expected.isEmpty() && !expected.contains(name)) {
			SetupWarnings.shared()
				.report(SetupWarning.UNREAD_JSON,
						"Ignored the stored property '{}', because {} expects '{}'. "
								+ "Use the same naming strategy on all nodes, or add @JsonAlias with the stored name",
						PrintableText.of(name), type.getName(), expected.get(0));
		}
		return first && expected.isEmpty();
	}

	private static boolean addIfNewAndBelowLimit(Set<String> names, String name) {
		return names.size() < MAX_UNKNOWN_NAMES_PER_CLASS && !names.contains(name) && names.add(name);
	}

	/**
	 * Rename the members of a stored JSON object to the names that the class expects.
	 * Warn if no member matches the class. That is not an error, because all properties
	 * of a class may be optional.
	 */
	public <T> void renameToKnownNames(KnownNames known, Map<String, T> members) {
		ReadAttempt reading = Objects.requireNonNullElseGet(this.currentReadAttempt.get(),
				() -> new ReadAttempt(NameMatchingMode.RESPELLING));
		List<String> unknownNames = members.keySet().stream().filter((name) -> !known.all().contains(name)).toList();
		boolean takesNothing = !unknownNames.isEmpty() && unknownNames.size() == members.size();
		for (String name : unknownNames) {
			List<String> candidates = known.namesResembling(name);
			if (candidates.size() != 1 || members.containsKey(candidates.get(0))) {
				continue;
			}
			takesNothing = false;
			String expected = candidates.get(0);
			if (reading.mode == NameMatchingMode.IGNORING_PREFIXES || !addsPrefix(name, expected)) {
				members.put(expected, Objects.requireNonNull(members.remove(name)));
				reading.renamed = true;
				this.log.logOncePerSubject(known.type(), "Renamed the stored property '{}', because {} expects '{}'",
						PrintableText.of(name), known.type().getName(), expected);
			}
			else {
				reading.prefixed.add(new PrefixedProperty(known.type(), name, expected));
			}
		}
		if (takesNothing) {
			this.warnings.reportOnce(SetupWarning.UNREAD_JSON, known.type().getName(),
					"{} takes none of the stored properties {}, so all of its own are empty. Add @JsonAlias with "
							+ "the stored names, or list them in @JsonIgnoreProperties if you do not need them",
					known.type().getName(), SetupWarnings.logOnly(
							PrintableText.of(unknownNames.stream().limit(MAX_NAMES_IN_WARNING).toList().toString())));
		}
	}

	// Document formats prefix their metadata, so a stored _id usually does not mean the
	// property id.
	private static boolean addsPrefix(String stored, String expected) {
		return PREFIX_CHARACTER.matcher(stored).lookingAt() && !PREFIX_CHARACTER.matcher(expected).lookingAt();
	}

	private enum NameMatchingMode {

		AS_STORED, RESPELLING, IGNORING_PREFIXES

	}

	/**
	 * The state and outcome of one try at deserializing a JSON text.
	 */
	private static final class ReadAttempt {

		private final NameMatchingMode mode;

		private final Set<PrefixedProperty> prefixed = new LinkedHashSet<>();

		private boolean needsSecondReading;

		private boolean renamed;

		private @Nullable Object value;

		private @Nullable PayloadException failure;

		ReadAttempt(NameMatchingMode mode) {
			this.mode = mode;
		}

		ReadAttempt ifRenamedElse(ReadAttempt earlier) {
			return (this.renamed) ? this : earlier;
		}

	}

	/**
	 * A stored property that differs from a missing property of the class by a prefix,
	 * such as {@code _id} and {@code id}.
	 *
	 * @param type the class
	 * @param stored the stored name
	 * @param expected the name in the class
	 */
	private record PrefixedProperty(Class<?> type, String stored, String expected) {

	}

	/**
	 * The stored names that a class does not read.
	 *
	 * @param known the names that the class has
	 * @param seen the unknown names that have caused the JSON to be read again with
	 * renamed properties
	 * @param reported the names that were still unknown when it was read again
	 */
	private record UnknownNames(KnownNames known, Set<String> seen, Set<String> reported) {
	}

}
