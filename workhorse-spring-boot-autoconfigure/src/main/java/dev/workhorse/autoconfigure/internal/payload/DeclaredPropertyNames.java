package dev.workhorse.autoconfigure.internal.payload;

import java.io.IOException;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadMember;
import dev.workhorse.payload.internal.JacksonMembers;

import org.springframework.core.ResolvableType;

/**
 * Caches the JSON property names that one mapper expects for each class.
 */
final class DeclaredPropertyNames {

	private final PayloadCodec codec;

	private final Map<Type, Map<String, ResolvableType>> memberTypesByOwner = new ConcurrentHashMap<>();

	DeclaredPropertyNames(PayloadCodec codec) {
		this.codec = codec;
	}

	/**
	 * Return the JSON members of a type by name, or an empty map if the type has no fixed
	 * set of members.
	 */
	Map<String, ResolvableType> of(Type type) {
		return this.memberTypesByOwner.computeIfAbsent(type, (key) -> {
			try {
				List<PayloadMember> found = Objects.requireNonNullElse(this.codec.members(type), List.of());
				return found.stream()
					.collect(Collectors.toMap(PayloadMember::name, (each) -> ResolvableType.forType(each.type())));
			}
			catch (RuntimeException ex) {
				return Map.of();
			}
		});
	}

	/**
	 * Return the member names in the JSON that the type does not declare. The keys of a
	 * map do not count.
	 */
	Set<String> undeclaredNamesIn(String json, Type type) {
		Set<String> others = new HashSet<>();
		try (JsonParser parser = JsonShape.PARSER_FACTORY.createParser(json)) {
			parser.nextToken();
			collectUndeclaredNames(parser, ResolvableType.forType(type), others);
		}
		catch (IOException ex) {
			// Ignore invalid JSON here; the error is reported when the payload is read.
		}
		return others;
	}

	private void collectUndeclaredNames(JsonParser parser, ResolvableType type, Set<String> others) throws IOException {
		if (type.toClass() == Optional.class) {
			collectUndeclaredNames(parser, type.getGeneric(), others);
		}
		else if (parser.hasToken(JsonToken.START_ARRAY)) {
			ResolvableType element = (type.isArray()) ? type.getComponentType() : type.asCollection().getGeneric();
			while (parser.nextToken() != JsonToken.END_ARRAY) {
				collectUndeclaredNames(parser, element, others);
			}
		}
		else if (parser.hasToken(JsonToken.START_OBJECT)) {
			boolean map = Map.class.isAssignableFrom(type.toClass());
			Map<String, ResolvableType> declared = of(JacksonMembers.resolve(type));
			for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
				// Do not report a JSON property with a null or blank value as undeclared.
				// A mapper may be able to read the property, and still omit it when it
				// serializes the object, because it is empty.
				boolean empty = parser.nextToken() == JsonToken.VALUE_NULL
						|| (declared.isEmpty() && parser.getText().isBlank());
				if (!map && !empty && !declared.containsKey(name)) {
					others.add(name);
				}
				collectUndeclaredNames(parser,
						(map) ? type.asMap().getGeneric(1) : declared.getOrDefault(name, ResolvableType.NONE), others);
			}
		}
	}

}
