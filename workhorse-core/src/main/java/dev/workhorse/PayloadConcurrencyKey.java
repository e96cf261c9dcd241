package dev.workhorse;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import dev.workhorse.KeyMembers.KeyPart;
import org.jspecify.annotations.Nullable;

/**
 * Reads the member of a payload that is annotated with {@link ConcurrencyKey}.
 */
final class PayloadConcurrencyKey {

	private final @Nullable KeyPart part;

	PayloadConcurrencyKey(Class<?> type, Set<Class<?>> supertypes) {
		KeyMembers members = new KeyMembers(ConcurrencyKey.class, type, supertypes);
		List<KeyPart> parts = members.parts();
		List<String> names = Stream
			.concat(parts.stream().map((each) -> each.member().getName()), members.ignoredMethods().stream())
			.toList();
		if (names.size() > 1) {
			throw new InvalidRequestException("@ConcurrencyKey of " + type.getName(),
					"on one member (to combine values, annotate only a method that joins them)", "on " + names);
		}
		this.part = (!parts.isEmpty()) ? parts.get(0) : null;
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
