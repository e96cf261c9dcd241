package dev.workhorse.payload.internal;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Lets a {@link PayloadCodec} store the type ids that Jackson omits inside generic values
 * such as {@code List<Shape>}. They are stored under a prefixed name, so that a reader
 * that does not need them gets the JSON without them.
 */
public final class TypeIds {

	private static final String PREFIX = "@workhorse:";

	/**
	 * A regular expression for the remainder of a JSON string, up to and including its
	 * closing quote.
	 */
	private static final String REST_OF_STRING = "(?:[^\"\\\\]++|\\\\.)*+\"";

	private static final String TYPE_ID_MEMBER = "\\s*+\"" + PREFIX + REST_OF_STRING + "\\s*+:\\s*+\"" + REST_OF_STRING;

	private static final Pattern TYPE_ID_MEMBER_WITH_COMMA = Pattern
		.compile("," + TYPE_ID_MEMBER + "|(?<=\\{)" + TYPE_ID_MEMBER + "\\s*+,?");

	private static final Pattern TYPE_ID_NAME_PREFIX = Pattern
		.compile("(?<!\\\\)\"" + PREFIX + "(?=" + REST_OF_STRING + "\\s*+:)");

	private TypeIds() {
	}

	/**
	 * Return the name under which to store a type id that Jackson would omit.
	 * @param property the name of the type property
	 * @return the prefixed name
	 */
	public static String storedName(String property) {
		return PREFIX + property;
	}

	/**
	 * Remove the polymorphic type ids that Workhorse has added to the JSON under names
	 * that start with its prefix.
	 * @param json the JSON text
	 * @return the JSON as Jackson alone writes it
	 */
	public static String remove(String json) {
		return (json.contains(PREFIX)) ? TYPE_ID_MEMBER_WITH_COMMA.matcher(json).replaceAll("") : json;
	}

	/**
	 * Read JSON that may contain polymorphic type ids under Workhorse's prefixed names.
	 * If the declared type needs type ids, they get their original names back; otherwise
	 * they are removed.
	 * @param json the stored JSON text
	 * @param type the declared type
	 * @param reader reads plain JSON as that type
	 * @return the value
	 * @throws PayloadException if the reader accepts neither form
	 */
	public static @Nullable Object read(String json, Type type, Function<String, @Nullable Object> reader) {
		if (!json.contains(PREFIX)) {
			return readWithoutStoredIds(json, type, reader);
		}
		List<JsonTypeInfo> declared = new ArrayList<>();
		collectTypeInfos(ResolvableType.forType(type), new HashSet<>(), declared);
		try {
			return reader.apply((declared.isEmpty()) ? remove(json) : restoreTypeIdNames(json));
		}
		catch (PayloadException ex) {
			if (declared.stream().anyMatch((info) -> info.defaultImpl() != JsonTypeInfo.class)) {
				// Do not retry without the type ids: every subtype would then be read as
				// the default implementation.
				throw ex;
			}
			try {
				// Try again the opposite way: with the type ids if they were removed, and
				// without them if they were kept. A Jackson mix-in may need the type ids
				// although no annotation was found, or the annotation that was found may
				// belong to other values.
				return reader.apply((declared.isEmpty()) ? restoreTypeIdNames(json) : remove(json));
			}
			catch (PayloadException second) {
				ex.addSuppressed(second);
				throw ex;
			}
		}
	}

	private static @Nullable Object readWithoutStoredIds(String json, Type type,
			Function<String, @Nullable Object> reader) {
		try {
			return reader.apply(json);
		}
		catch (PayloadException ex) {
			List<JsonTypeInfo> erased = new ArrayList<>();
			for (ResolvableType argument : ResolvableType.forType(type).getGenerics()) {
				collectTypeInfos(argument, new HashSet<>(), erased);
			}
			throw (ex.getCause() != null) ? ErasedTypes.explain(ex, erased) : ex;
		}
	}

	/**
	 * Give the type ids that Workhorse has added their original names.
	 * @param json the JSON text
	 * @return the JSON as Jackson writes it if it knows the declared types
	 */
	public static String restoreTypeIdNames(String json) {
		return TYPE_ID_NAME_PREFIX.matcher(json).replaceAll("\"");
	}

	private static void collectTypeInfos(ResolvableType type, Set<Type> visited, List<JsonTypeInfo> found) {
		Class<?> raw = type.resolve();
		if (raw == null || !visited.add(type.getType())) {
			return;
		}
		collectTypeInfos(type.getComponentType(), visited, found);
		for (ResolvableType argument : type.getGenerics()) {
			collectTypeInfos(argument, visited, found);
		}
		if (!raw.getName().startsWith("java.")) {
			JsonTypeInfo info = AnnotatedElementUtils.findMergedAnnotation(raw, JsonTypeInfo.class);
			if (info != null) {
				found.add(info);
			}
			collectTypeInfos(type.getSuperType(), visited, found);
			ReflectionUtils.doWithFields(raw,
					(field) -> collectTypeInfos(ResolvableType.forField(field), visited, found),
					(field) -> !Modifier.isStatic(field.getModifiers()));
		}
	}

}
