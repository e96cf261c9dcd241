package dev.workhorse.internal.answer;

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
 * Turns the path that a codec or validator reports into that of a field of the form, such
 * as {@code payload.lines[0].unit_price}. It never contains a name that was typed.
 */
final class FieldPaths {

	private static final Pattern SEGMENT = Pattern.compile("\\[([^\\]]*)]|[^.\\[]+");

	private static final Pattern INDEX = Pattern.compile("\\[\\d+]");

	private final PayloadCodec codec;

	FieldPaths(PayloadCodec codec) {
		this.codec = codec;
	}

	/**
	 * Follow a path of JSON names as far as the class declares them.
	 */
	String ofJson(Class<?> type, String path) {
		return follow(type, path, PayloadMember::name, false);
	}

	/**
	 * Follow a path of Java properties, in which only the keys of maps were typed.
	 */
	String ofProperty(Class<?> type, String path) {
		return follow(type, path, PayloadMember::fieldName, true);
	}

	private String follow(Class<?> root, String path, Function<PayloadMember, String> naming, boolean keepsUnknown) {
		StringBuilder field = new StringBuilder("payload");
		ResolvableType type = ResolvableType.forClass(root);
		Matcher segments = SEGMENT.matcher(path);
		while (segments.find()) {
			String segment = segments.group();
			type = (type.toClass() == Optional.class) ? type.getGeneric() : type;
			if (Map.class.isAssignableFrom(type.toClass())) {
				// A key can contain separators, so the rest cannot be told from it.
				return field + ".*";
			}
			if (segments.group(1) != null) {
				type = (type.isArray()) ? type.getComponentType() : type.as(Iterable.class).getGeneric(0);
				if (type.equals(ResolvableType.NONE) || !INDEX.matcher(segment).matches()) {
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
