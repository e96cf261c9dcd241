package dev.workhorse.internal.api;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.KeyMembers.KeyPart;
import org.jspecify.annotations.Nullable;

/**
 * Reads the member of a payload that is annotated with {@link ConcurrencyKey}.
 */
final class PayloadConcurrencyKey {

	// Apart from PayloadType, because children and events work with a faulty @JobKey,
	// which they ignore.
	private static final ClassValue<PayloadConcurrencyKey> BY_CLASS = new ClassValue<>() {

		@Override
		protected PayloadConcurrencyKey computeValue(Class<?> type) {
			return new PayloadConcurrencyKey(type, PayloadType.hierarchyOf(type));
		}

	};

	private final @Nullable KeyPart part;

	private PayloadConcurrencyKey(Class<?> type, Set<Class<?>> supertypes) {
		this.part = findPart(type, supertypes);
	}

	static PayloadConcurrencyKey of(Class<?> type) {
		return BY_CLASS.get(type);
	}

	private static @Nullable KeyPart findPart(Class<?> type, Set<Class<?>> supertypes) {
		KeyMembers members;
		try {
			members = new KeyMembers(ConcurrencyKey.class, type, supertypes);
		}
		catch (IllegalStateException | NoClassDefFoundError ex) {
			// Reflection lists no members if one of them names a missing class. A handler
			// can still emit such a payload, if it has its own serializer.
			return null;
		}
		List<KeyPart> parts = members.parts();
		List<String> names = Stream
			.concat(parts.stream().map((each) -> each.member().getName()), members.ignoredMethods().stream())
			.toList();
		if (names.size() > 1) {
			throw new InvalidRequestException("@ConcurrencyKey of " + type.getName(),
					"on one member (to combine values, annotate only a method that joins them)", "on " + names);
		}
		return (!parts.isEmpty()) ? parts.get(0) : null;
	}

	boolean isDeclared() {
		return this.part != null;
	}

	@Nullable String read(Object payload) {
		if (this.part == null) {
			return null;
		}
		String text = this.part.read(payload);
		return (text != null) ? Bounds.name(this.part.location(), text) : null;
	}

}
