package dev.workhorse.internal.storeddata;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import dev.workhorse.internal.api.PrintableText;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.payload.internal.CodecLog;
import dev.workhorse.payload.internal.UnreadMembersException;
import org.jspecify.annotations.Nullable;

/**
 * Matches the properties of stored JSON with those of a class. A stored property is read
 * into one whose name differs only in case and separators, such as {@code user_id} into
 * {@code userId}. One that stays unread is refused if the class may need it, see
 * {@link StoredObjects}.
 * <p>
 * Jackson reports an unknown property only after it has created the object, and an absent
 * one never. Affected JSON is therefore read a second time, by a mapper that shows each
 * object to {@link #renameToKnownNames} and {@link #checkMembers}.
 */
public final class PropertyNameMatcher {

	private static final Pattern PREFIX_CHARACTER = Pattern.compile("[_.-]");

	private final CodecLog log = new CodecLog();

	private final Function<Object, String> writer;

	private final Map<Class<?>, KnownNames> readNamesByClass = new ConcurrentHashMap<>();

	private final Map<Class<?>, Set<String>> declaredNamesByClass = new ConcurrentHashMap<>();

	@SuppressWarnings("ThreadLocalUsage")
	private final ThreadLocal<@Nullable ReadAttempt> currentReadAttempt = new ThreadLocal<>();

	/**
	 * Create a matcher for one codec.
	 * @param writer writes a value as that codec does
	 */
	public PropertyNameMatcher(Function<Object, String> writer) {
		this.writer = writer;
	}

	/**
	 * Read JSON normally, and read it again with renamed properties if it has unknown
	 * properties or cannot be read.
	 * @throws UnreadMembersException if a class may need a property that stays unread
	 */
	public @Nullable Object read(String json, Supplier<@Nullable Object> asStored,
			Supplier<@Nullable Object> respelled) {
		ReadAttempt reading = read(false, asStored);
		if (!reading.needsSecondReading && reading.failure == null) {
			return reading.value;
		}
		ReadAttempt checked = read(false, respelled);
		reading = (checked.renamed) ? checked : reading;
		if (reading.failure != null) {
			// Only a class that fails without it gets a stored name with a prefix.
			ReadAttempt withPrefixes = read(true, respelled);
			if (withPrefixes.renamed) {
				reading = withPrefixes;
				checked = withPrefixes;
			}
		}
		if (reading.failure != null) {
			throw explain(reading.failure, checked.objects.unread());
		}
		refuseDropped(checked.objects.unread(), json, reading.value);
		return reading.value;
	}

	private ReadAttempt read(boolean ignoresPrefixes, Supplier<@Nullable Object> reader) {
		ReadAttempt reading = new ReadAttempt(ignoresPrefixes);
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

	// A constructor that refuses null, as Kotlin's does, does not know of a rename.
	private static PayloadException explain(PayloadException failure, Set<UnreadMembers> unread) {
		return unread.stream()
			.filter((each) -> !each.absent().isEmpty())
			.findFirst()
			.map((each) -> new PayloadException(failure.getMessage() + ". " + each.message(), failure.path(),
					failure.getCause()))
			.orElse(failure);
	}

	private void refuseDropped(Set<UnreadMembers> unread, String json, @Nullable Object value) {
		if (unread.isEmpty()) {
			return;
		}
		Set<String> names = unread.stream().flatMap((each) -> each.stored().stream()).collect(Collectors.toSet());
		Set<String> dropped = DroppedNames.among(names, json, rewrite(value));
		for (UnreadMembers candidate : unread) {
			UnreadMembers lost = candidate.retaining(dropped);
			if (!lost.stored().isEmpty()) {
				throw new UnreadMembersException(lost.message(), value);
			}
		}
	}

	private String rewrite(@Nullable Object value) {
		try {
			return (value != null) ? this.writer.apply(value) : "null";
		}
		catch (RuntimeException ex) {
			// A handler's class only has to be readable.
			return "null";
		}
	}

	/**
	 * Record the names of all properties of a class, or of the class that a builder
	 * builds, including those that it only writes.
	 */
	public void recordDeclared(Class<?> type, Set<String> names) {
		this.declaredNamesByClass.merge(type, names, (earlier, later) -> {
			Set<String> both = new LinkedHashSet<>(earlier);
			both.addAll(later);
			return both;
		});
	}

	public Set<String> declaredNames(Class<?> type) {
		return this.declaredNamesByClass.getOrDefault(type, Set.of());
	}

	/**
	 * Record a property that the mapper is about to ignore. The value of a computed
	 * getter costs no second reading.
	 */
	public void recordUnknown(Class<?> type, String name, Supplier<@Nullable Collection<Object>> read) {
		KnownNames names = this.readNamesByClass.computeIfAbsent(type,
				(key) -> KnownNames.of(type, Objects.requireNonNullElse(read.get(), List.of()), List.of()));
		if (!declaredNames(type).contains(name) || !names.namesResembling(name).isEmpty()) {
			requestSecondReading();
		}
	}

	public void requestSecondReading() {
		ReadAttempt reading = this.currentReadAttempt.get();
		if (reading != null) {
			reading.needsSecondReading = true;
		}
	}

	/**
	 * Rename the members of a stored JSON object to the names that the class expects.
	 */
	public <T> void renameToKnownNames(KnownNames known, Map<String, T> members) {
		ReadAttempt reading = Objects.requireNonNullElseGet(this.currentReadAttempt.get(),
				() -> new ReadAttempt(false));
		for (String name : members.keySet().stream().filter((each) -> !known.all().contains(each)).toList()) {
			List<String> candidates = known.namesResembling(name);
			if (candidates.size() != 1 || members.containsKey(candidates.get(0))) {
				continue;
			}
			String expected = candidates.get(0);
			if (reading.ignoresPrefixes || !addsPrefix(name, expected)) {
				members.put(expected, Objects.requireNonNull(members.remove(name)));
				reading.renamed = true;
				this.log.logOncePerSubject(known.type(), "Renamed the stored property '{}', because {} expects '{}'",
						PrintableText.of(name), known.type().getName(), expected);
			}
		}
	}

	// Document formats prefix their metadata, so a stored _id usually does not mean the
	// property id.
	private static boolean addsPrefix(String stored, String expected) {
		return PREFIX_CHARACTER.matcher(stored).lookingAt() && !PREFIX_CHARACTER.matcher(expected).lookingAt();
	}

	/**
	 * Record the members of a stored JSON object that its class must not drop.
	 */
	public void checkMembers(ClassMembers members, Set<String> stored, boolean anyCase) {
		ReadAttempt reading = this.currentReadAttempt.get();
		if (reading != null) {
			reading.objects.add(members, stored, anyCase);
		}
	}

	/**
	 * The state and outcome of one try at deserializing a JSON text.
	 */
	private static final class ReadAttempt {

		private final boolean ignoresPrefixes;

		private final StoredObjects objects = new StoredObjects();

		private boolean needsSecondReading;

		private boolean renamed;

		private @Nullable Object value;

		private @Nullable PayloadException failure;

		ReadAttempt(boolean ignoresPrefixes) {
			this.ignoresPrefixes = ignoresPrefixes;
		}

	}

}
