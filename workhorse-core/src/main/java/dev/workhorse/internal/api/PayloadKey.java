package dev.workhorse.internal.api;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.JobKey;
import dev.workhorse.internal.api.KeyMembers.KeyPart;
import org.jspecify.annotations.Nullable;

/**
 * Reads the key of a payload from the members of its class that are annotated with
 * {@link JobKey}. Do not change how their values are combined: keys that are already
 * stored would no longer match.
 */
final class PayloadKey {

	private final List<KeyPart> parts;

	PayloadKey(Class<?> type, Set<Class<?>> supertypes) {
		KeyMembers members = new KeyMembers(JobKey.class, type, supertypes);
		this.parts = members.parts();
		if (!members.ignoredMethods().isEmpty()) {
			// Adding them would change stored keys, and ignoring them would merge
			// requests.
			throw new InvalidRequestException("@JobKey of " + type.getName(),
					"all in the class or all in its interfaces (to keep stored keys, remove it from the interface; "
							+ "to make that member a part of the key, annotate it in the class, too)",
					"also on the interface's " + members.ignoredMethods());
		}
	}

	@Nullable String read(Object payload) {
		if (this.parts.isEmpty()) {
			return null;
		}
		if (this.parts.size() == 1) {
			return require(this.parts.get(0), payload);
		}
		ArrayNode texts = JsonNodeFactory.instance.arrayNode();
		this.parts.forEach((part) -> texts.add(require(part, payload)));
		return texts.toString();
	}

	/**
	 * Read the key and check its bounds. The message of a refusal names the members that
	 * supplied it.
	 */
	@Nullable String readValid(Object payload) {
		String key = read(payload);
		try {
			return (key != null) ? Bounds.key(key) : null;
		}
		catch (InvalidRequestException ex) {
			String members = this.parts.stream().map(KeyPart::location).collect(Collectors.joining(" and "));
			throw new InvalidRequestException(ex.field(), ex.bound(), ex.found(), " (from " + members + ")");
		}
	}

	private static String require(KeyPart part, Object payload) {
		String text = part.read(payload);
		if (text == null) {
			throw new InvalidRequestException(part.location(), "set, or left out with withoutKey()", "null");
		}
		return text;
	}

}
