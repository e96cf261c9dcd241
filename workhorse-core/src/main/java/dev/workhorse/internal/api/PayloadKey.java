package dev.workhorse.internal.api;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.JobKey;
import dev.workhorse.internal.api.KeyMembers.KeyPart;
import dev.workhorse.internal.setup.SetupWarning;
import dev.workhorse.internal.setup.SetupWarnings;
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
			// The class has @JobKey members of its own, so ignore those of its
			// interfaces: adding them would compute keys that no longer match the stored
			// ones.
			SetupWarnings.shared()
				.report(SetupWarning.INHERITED_JOB_KEY,
						"{} declares its own @JobKey, so {} is not part of its key. To include it, annotate it in the class, too",
						type.getName(), members.ignoredMethods());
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
