package dev.workhorse.internal.json;

import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

import org.springframework.core.Nullness;

/**
 * Checks JSON that a person has typed. Unlike a stored payload, it was not written by
 * another version of its class, so a member that does not fit is a mistake. Messages
 * never contain what was typed.
 */
public final class TypedAnswers {

	/** The max number of members, and of the choices of one, that a message lists. */
	private static final int MAX_LISTED = 20;

	private final PayloadCodec codec;

	public TypedAnswers(PayloadCodec codec) {
		this.codec = codec;
	}

	/**
	 * Find out why JSON is no answer of a type.
	 * @return what is wrong and what is expected, or {@code null} if it is an answer
	 */
	public @Nullable String findProblem(String json, Class<?> type) {
		String problem = findFault(json, type);
		return (problem != null) ? "%s %s%s".formatted(problem, type.getTypeName(), expected(type)) : null;
	}

	private @Nullable String findFault(String json, Class<?> type) {
		Object value;
		try {
			value = this.codec.readStrictly(json, type);
		}
		catch (PayloadException ex) {
			return "cannot read it as";
		}
		if (value == null) {
			return (isChoice(type) || !members(type).isEmpty()) ? "got nothing instead of" : null;
		}
		if (json.equals("{}") && !members(type).stream().allMatch(TypedAnswers::isNullable)) {
			return "got no member of";
		}
		return members(value.getClass()).stream()
			.filter((member) -> isChoice(member.field().getType()) && !isNullable(member) && member.read(value) == null)
			.map((member) -> "misses '%s' in".formatted(member.field().getName()))
			.findFirst()
			.orElse(null);
	}

	private static List<StateField> members(Class<?> type) {
		return (Enum.class.isAssignableFrom(type)) ? List.of() : StateField.of(type);
	}

	// A handler would take the absence of a choice for one of its values.
	private static boolean isChoice(Class<?> type) {
		return type.isEnum() || type == Boolean.class;
	}

	private static boolean isNullable(StateField member) {
		return member.field().getType() == Optional.class || Nullness.forField(member.field()) == Nullness.NULLABLE;
	}

	private String expected(Class<?> type) {
		Map<String, Class<?>> members = new LinkedHashMap<>();
		members(type).forEach((member) -> members.put(member.field().getName(), member.field().getType()));
		if (members.isEmpty()) {
			return choices(type);
		}
		return jsonNames(type, members.keySet()).stream()
			.limit(MAX_LISTED)
			.map((name) -> name + choices(members.getOrDefault(name, Object.class)))
			.collect(Collectors.joining(", ", "; send the members ", ""));
	}

	// The codec may rename members, which an empty value shows unless it omits nulls.
	private Collection<String> jsonNames(Class<?> type, Collection<String> fields) {
		try {
			if (this.codec.read(this.codec.write(this.codec.read("{}", type)), Map.class) instanceof Map<?, ?> empty
					&& empty.size() == fields.size()) {
				return empty.keySet().stream().map(String::valueOf).toList();
			}
			return fields;
		}
		catch (PayloadException ex) {
			return fields;
		}
	}

	private String choices(Class<?> type) {
		if (!type.isEnum()) {
			return "";
		}
		return Arrays.stream(type.getEnumConstants())
			.limit(MAX_LISTED)
			.map(this.codec::write)
			.collect(Collectors.joining(" or ", " (", ")"));
	}

}
