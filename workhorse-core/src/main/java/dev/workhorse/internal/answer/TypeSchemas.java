package dev.workhorse.internal.answer;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadMember;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Builds the JSON Schema of a class, as the codec reads that class. A part that cannot be
 * described, or that exceeds the size or depth limit, gets the empty schema, which allows
 * any JSON.
 */
final class TypeSchemas {

	private static final Logger logger = LoggerFactory.getLogger(TypeSchemas.class);

	private static final int MAX_SCHEMA_BYTES = 8 * 1024;

	private static final int MAX_NESTING_DEPTH = 5;

	private final PayloadCodec codec;

	private final ScalarSchemas scalars;

	private final boolean requiresChoices;

	TypeSchemas(PayloadCodec codec, boolean requiresChoices) {
		this.codec = codec;
		this.scalars = new ScalarSchemas(codec);
		this.requiresChoices = requiresChoices;
	}

	/**
	 * Build the JSON Schema of a class, with as many levels of nested members as fit into
	 * the limit on the schema's size.
	 */
	AnswerSchema schemaOf(Type type) {
		ObjectNode fitting = schemaAllowingAnything();
		if (ClassUtils.isVoidType(ResolvableType.forType(type).toClass())) {
			return new AnswerSchema(fitting.putNull("default"));
		}
		for (int depth = 1; depth <= MAX_NESTING_DEPTH; depth++) {
			ObjectNode schema = schemaOf(ResolvableType.forType(type), depth);
			if (!requiresPayload(type)) {
				allowNull(schema);
			}
			if (schema.toString().getBytes(StandardCharsets.UTF_8).length > MAX_SCHEMA_BYTES) {
				break;
			}
			fitting = schema;
		}
		return new AnswerSchema(fitting);
	}

	/**
	 * Whether a signal of this type must have a payload. Enums, booleans and the
	 * application's own classes need one. Text, lists and other JDK types may be absent.
	 */
	static boolean requiresPayload(Type declared) {
		Class<?> type = ResolvableType.forType(declared).toClass();
		return !ClassUtils.isVoidType(type) && !type.isArray()
				&& (type.isEnum() || type == Boolean.class || !type.getName().startsWith("java."));
	}

	private ObjectNode schemaOf(ResolvableType type, int depth) {
		if (type.toClass() == Optional.class) {
			return allowNull(schemaOf(type.getGeneric(), depth));
		}
		try {
			ObjectNode scalar = this.scalars.schemaIfScalar(type.toClass());
			if (scalar != null) {
				return scalar;
			}
			return (depth > 0) ? containerSchema(type, depth - 1) : schemaAllowingAnything();
		}
		catch (RuntimeException | LinkageError ex) {
			// The application's serializers may throw here. The schema only serves an
			// input form, so that must not fail the job.
			logger.debug("Could not describe {}; its answers are typed as JSON", type, ex);
			return schemaAllowingAnything();
		}
	}

	private ObjectNode containerSchema(ResolvableType type, int depth) {
		Class<?> raw = type.toClass();
		boolean standard = raw.getName().startsWith("java.");
		if (raw.isArray() && raw != byte[].class && raw != char[].class) {
			return ScalarSchemas.schemaOfType("array").set("items", schemaOf(type.getComponentType(), depth));
		}
		if (standard && Collection.class.isAssignableFrom(raw)) {
			return ScalarSchemas.schemaOfType("array").set("items", schemaOf(type.getGeneric(0), depth));
		}
		if (standard && Map.class.isAssignableFrom(raw)) {
			return ScalarSchemas.schemaOfType("object")
				.set("additionalProperties", allowNull(schemaOf(type.getGeneric(1), depth)));
		}
		List<PayloadMember> members = (standard) ? null : this.codec.members(type.getType());
		return (members != null) ? objectSchema(type, members, depth) : polymorphicSchema(raw);
	}

	// Describes a polymorphic class by the names of its subtypes. The annotations are the
	// same in Jackson 2 and 3.
	private static ObjectNode polymorphicSchema(Class<?> type) {
		JsonTypeInfo info = type.getAnnotation(JsonTypeInfo.class);
		JsonSubTypes subtypes = type.getAnnotation(JsonSubTypes.class);
		if (info == null || subtypes == null || info.use() != JsonTypeInfo.Id.NAME
				|| (info.include() != JsonTypeInfo.As.PROPERTY
						&& info.include() != JsonTypeInfo.As.EXISTING_PROPERTY)) {
			return schemaAllowingAnything();
		}
		return schemaAllowingAnything().put("description",
				"an object whose \"%s\" is %s".formatted(
						(info.property().isEmpty()) ? info.use().getDefaultPropertyName() : info.property(),
						Arrays.stream(subtypes.value())
							.map(TypeSchemas::subtypeName)
							.collect(Collectors.joining("\" or \"", "\"", "\""))));
	}

	private static String subtypeName(JsonSubTypes.Type subtype) {
		JsonTypeName own = subtype.value().getAnnotation(JsonTypeName.class);
		String qualified = subtype.value().getName();
		return Stream
			.concat(Arrays.stream(subtype.names()), Stream.of(subtype.name(), (own != null) ? own.value() : ""))
			.filter((name) -> !name.isEmpty())
			.findFirst()
			.orElse(qualified.substring(qualified.lastIndexOf('.') + 1));
	}

	private ObjectNode objectSchema(ResolvableType type, List<PayloadMember> members, int depth) {
		ObjectNode schema = ScalarSchemas.schemaOfType("object").put("additionalProperties", false);
		ObjectNode properties = schema.putObject("properties");
		ArrayNode required = schema.putArray("required");
		Object empty = deserializeEmptyObject(type);
		Set<MemberPresence> presences = EnumSet.noneOf(MemberPresence.class);
		for (PayloadMember member : inDeclaredOrder(type.toClass(), members)) {
			MemberPresence presence = MemberPresence.of(type.toClass(), member, empty, this.requiresChoices);
			ObjectNode property = memberSchema(member, depth);
			properties.set(member.name(), property);
			presences.add(presence);
			if (presence == MemberPresence.REQUIRED) {
				required.add(member.name());
			}
			else if (presence != MemberPresence.DEFAULTED) {
				allowNull(property);
			}
		}
		// An empty answer decides nothing, but a job may well have an empty payload.
		return (this.requiresChoices && required.isEmpty() && presences.contains(MemberPresence.UNSPECIFIED))
				? schema.put("minProperties", 1) : schema;
	}

	private ObjectNode memberSchema(PayloadMember member, int depth) {
		ObjectNode schema = schemaOf(ResolvableType.forType(member.type()), depth);
		if (member.description() != null) {
			schema.put("description", member.description());
		}
		if (member.isCaseInsensitive()) {
			schema.put("nameIgnoresCase", true);
		}
		member.aliases().forEach((alias) -> schema.withArrayProperty("nameAliases").add(alias));
		return schema;
	}

	private @Nullable Object deserializeEmptyObject(ResolvableType type) {
		try {
			return this.codec.read("{}", type.getType());
		}
		catch (RuntimeException ex) {
			return null;
		}
	}

	// Jackson may sort members by name, but an input form should list them in the order
	// of the class's fields.
	private static List<PayloadMember> inDeclaredOrder(Class<?> type, List<PayloadMember> members) {
		List<String> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(type, (field) -> fields.add(field.getName()));
		return members.stream().sorted(Comparator.comparing((member) -> fields.indexOf(member.fieldName()))).toList();
	}

	private static ObjectNode allowNull(ObjectNode schema) {
		if (schema.path("type").isTextual()) {
			String type = schema.path("type").asText();
			schema.putArray("type").add(type).add("null");
		}
		else if (schema.get("enum") instanceof ArrayNode choices && !choices.path(choices.size() - 1).isNull()) {
			choices.addNull();
		}
		return schema;
	}

	private static ObjectNode schemaAllowingAnything() {
		return JsonNodeFactory.instance.objectNode();
	}

}
