package dev.workhorse.internal.answer;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadMember;
import dev.workhorse.payload.internal.JacksonMembers;

import org.springframework.core.ResolvableType;

/**
 * Converts the error path of a codec or validator into the path of a form field, such as
 * {@code payload.lines[0].unit_price}. The result contains only names that the class
 * declares, and none that the sender typed.
 */
final class FieldPaths {

	private static final Pattern SEGMENT = Pattern.compile("\\[([^\\]]*)]|[^.\\[]+");

	private static final Pattern ARRAY_INDEX = Pattern.compile("\\[\\d+]");

	private final PayloadCodec codec;

	FieldPaths(PayloadCodec codec) {
		this.codec = codec;
	}

	/**
	 * Convert a path of JSON member names into the path of a form field. The result ends
	 * before the first name that the class does not declare.
	 */
	String fromJsonPath(Type type, String path) {
		return toFieldPath(type, path, PayloadMember::name, false);
	}

	/**
	 * Convert a validator's path of Java property names into the path of a form field.
	 * Names that the class does not declare are kept: in such a path only map keys can be
	 * user input, and those are left out.
	 */
	String fromPropertyPath(Type type, String path) {
		return toFieldPath(type, path, PayloadMember::fieldName, true);
	}

	private String toFieldPath(Type root, String path, Function<PayloadMember, String> naming, boolean keepsUnknown) {
		StringBuilder field = new StringBuilder("payload");
		ResolvableType type = ResolvableType.forType(root);
		Matcher segments = SEGMENT.matcher(path);
		while (segments.find()) {
			String segment = segments.group();
			type = (type.toClass() == Optional.class) ? type.getGeneric() : type;
			if (Map.class.isAssignableFrom(type.toClass())) {
				// End the path with a wildcard. A map key can contain dots and brackets,
				// so there is no telling where the key ends and the rest of the path
				// begins.
				return field + ".*";
			}
			if (segments.group(1) != null) {
				type = (type.isArray()) ? type.getComponentType() : type.as(Iterable.class).getGeneric(0);
				if (type.equals(ResolvableType.NONE) || !ARRAY_INDEX.matcher(segment).matches()) {
					break;
				}
				field.append(segment);
				continue;
			}
			Optional<PayloadMember> member = members(type).stream()
				.filter((each) -> naming.apply(each).equals(segment))
				.findFirst();
			if (member.isEmpty() && !keepsUnknown) {
				break;
			}
			field.append('.').append(member.map(PayloadMember::name).orElse(segment));
			type = member.map((each) -> ResolvableType.forType(each.type())).orElse(ResolvableType.NONE);
		}
		return field.toString();
	}

	private List<PayloadMember> members(ResolvableType type) {
		try {
			List<PayloadMember> members = (type.toClass() != Object.class)
					? this.codec.members(JacksonMembers.resolve(type)) : null;
			return (members != null) ? members : List.of();
		}
		catch (RuntimeException ex) {
			return List.of();
		}
	}

}
