package dev.workhorse.internal.answer;

import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Builds the JSON Schema of enums, numbers, booleans and text. An application can
 * customize how each of these is serialized, so an example value is first sent through
 * the application's codec to confirm the usual form.
 */
final class ScalarSchemas {

	private static final Map<Class<?>, Long> MAX_VALUE_BY_INTEGER_TYPE = Map.of(Byte.class, (long) Byte.MAX_VALUE,
			Short.class, (long) Short.MAX_VALUE, Integer.class, (long) Integer.MAX_VALUE, Long.class, Long.MAX_VALUE);

	private static final Set<Class<?>> DECIMAL_TYPES = Set.of(Float.class, Double.class, BigDecimal.class,
			Number.class);

	private static final int MAX_ENUM_CONSTANTS = 300;

	private final PayloadCodec codec;

	ScalarSchemas(PayloadCodec codec) {
		this.codec = codec;
	}

	/**
	 * Build the JSON Schema of an enum, number, boolean or text class.
	 * @return the schema, or {@code null} if the class is none of these, or the
	 * application serializes it in a custom way
	 */
	@Nullable ObjectNode schemaIfScalar(Class<?> declared) {
		Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(declared);
		if (type.isEnum()) {
			return enumSchema(type);
		}
		if (type == String.class) {
			return schemaOfType("string");
		}
		if (type == Boolean.class) {
			return (roundTrip("true", type).isBoolean()) ? schemaOfType("boolean") : null;
		}
		if (DECIMAL_TYPES.contains(type)) {
			return (roundTrip("1.5", type).isNumber()) ? schemaOfType("number") : null;
		}
		if (type == BigInteger.class || MAX_VALUE_BY_INTEGER_TYPE.containsKey(type)) {
			return (roundTrip("1", type).isNumber()) ? integerSchema(MAX_VALUE_BY_INTEGER_TYPE.get(type)) : null;
		}
		return TextFormat.of(type)
			.filter((format) -> format.accepts(roundTrip('"' + format.example() + '"', type).asText()))
			.map(ScalarSchemas::stringSchema)
			.orElse(null);
	}

	private @Nullable ObjectNode enumSchema(Class<?> type) {
		Object[] constants = type.getEnumConstants();
		if (constants.length > MAX_ENUM_CONSTANTS) {
			return null;
		}
		ObjectNode schema = JsonNodeFactory.instance.objectNode();
		ArrayNode choices = schema.putArray("enum");
		for (Object constant : constants) {
			JsonNode choice = AnswerSchema.parse(this.codec.write(constant));
			if (!choice.isValueNode() || !isReadAs(choice, constant, type)) {
				return null;
			}
			choices.add(choice);
			enumNameVariants((Enum<?>) constant).map(TextNode::valueOf)
				.filter((spelling) -> !spelling.equals(choice) && isReadAs(spelling, constant, type))
				.forEach((alias) -> schema.withArrayProperty("enumAliases").add(alias));
		}
		return (constants.length > 0 && ignoresCase(choices.path(0).asText(), constants[0], type))
				? schema.put("enumIgnoresCase", true) : schema;
	}

	private static Stream<String> enumNameVariants(Enum<?> constant) {
		Field field = ReflectionUtils.findField(constant.getDeclaringClass(), constant.name());
		JsonAlias aliases = (field != null) ? field.getAnnotation(JsonAlias.class) : null;
		return Stream
			.concat(Stream.of(constant.name(), constant.toString()),
					(aliases != null) ? Stream.of(aliases.value()) : Stream.empty())
			.distinct();
	}

	private boolean ignoresCase(String choice, Object constant, Class<?> type) {
		String lower = choice.toLowerCase(Locale.ROOT);
		String upper = choice.toUpperCase(Locale.ROOT);
		return !lower.equals(upper) && Stream.of(lower, upper, StringUtils.capitalize(lower))
			.allMatch((spelling) -> isReadAs(TextNode.valueOf(spelling), constant, type));
	}

	private boolean isReadAs(JsonNode json, Object constant, Class<?> type) {
		try {
			return constant.equals(this.codec.readStrictly(json.toString(), type));
		}
		catch (PayloadException ex) {
			return false;
		}
	}

	private JsonNode roundTrip(String example, Class<?> type) {
		return AnswerSchema.parse(this.codec.write(this.codec.readStrictly(example, type)));
	}

	private static ObjectNode integerSchema(@Nullable Long max) {
		return (max != null) ? schemaOfType("integer").put("minimum", -max - 1).put("maximum", max)
				: schemaOfType("integer");
	}

	private static ObjectNode stringSchema(TextFormat format) {
		ObjectNode schema = schemaOfType("string").put("format", format.label());
		schema.putArray("examples").add(format.example());
		return schema;
	}

	static ObjectNode schemaOfType(String type) {
		return JsonNodeFactory.instance.objectNode().put("type", type);
	}

}
