package dev.workhorse.internal.event;

import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.workhorse.internal.api.DurableListener;
import dev.workhorse.internal.json.JsonText;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * The stored form of a {@link DurableListener}. It has the event's type with all type
 * arguments, so that every node matches the same events. Other releases read it, so never
 * rename a member.
 */
final class ListenerJson {

	private ListenerJson() {
	}

	static String write(DurableListener listener) {
		ObjectNode json = JsonNodeFactory.instance.objectNode();
		json.set("event", writeType(listener.event()));
		return json.put("queue", listener.queue()).put("polymorphic", listener.polymorphic()).toString();
	}

	private static ObjectNode writeType(ResolvableType type) {
		ObjectNode json = JsonNodeFactory.instance.objectNode();
		if (type.getType() instanceof WildcardType wildcard) {
			boolean hasLowerBound = wildcard.getLowerBounds().length > 0;
			Type bound = (hasLowerBound) ? wildcard.getLowerBounds()[0] : wildcard.getUpperBounds()[0];
			return json.set((hasLowerBound) ? "super" : "extends", writeType(ResolvableType.forType(bound)));
		}
		json.put("class", type.toClass().getName());
		if (!(type.getType() instanceof Class)) {
			for (ResolvableType argument : type.getGenerics()) {
				json.withArrayProperty("arguments").add(writeTypeArgument(argument));
			}
		}
		return json;
	}

	// An unresolved type variable accepts whatever is within its bound, which may in turn
	// refer to the variable.
	private static ObjectNode writeTypeArgument(ResolvableType argument) {
		if (argument.getType() instanceof TypeVariable) {
			return JsonNodeFactory.instance.objectNode()
				.set("extends", writeType(ResolvableType.forClass(argument.toClass())));
		}
		return writeType(argument);
	}

	/**
	 * Read a stored listener. If this node lacks the classes of its event, it may still
	 * publish that event under a former name.
	 * @return empty if this node lacks those classes, too, and so cannot publish the
	 * event
	 */
	static Optional<DurableListener> read(String jobType, String text, @Nullable ClassLoader classLoader) {
		JsonNode json = JsonText.read(text);
		List<JsonNode> events = new ArrayList<>(List.of(json.path("event")));
		json.path("formerEvents").forEach(events::add);
		return events.stream()
			.flatMap((event) -> findType(event, classLoader).stream())
			.findFirst()
			.map((event) -> new DurableListener(event, jobType, json.path("queue").asText(),
					json.path("polymorphic").asBoolean()));
	}

	private static Optional<ResolvableType> findType(JsonNode json, @Nullable ClassLoader classLoader) {
		try {
			return Optional.of(readType(json, classLoader));
		}
		catch (ClassNotFoundException | LinkageError ex) {
			return Optional.empty();
		}
	}

	private static ResolvableType readType(JsonNode json, @Nullable ClassLoader classLoader)
			throws ClassNotFoundException {
		if (json.has("extends")) {
			Type bound = readType(json.path("extends"), classLoader).getType();
			return ResolvableType.forType(new Wildcard(bound, null));
		}
		if (json.has("super")) {
			Type bound = readType(json.path("super"), classLoader).getType();
			return ResolvableType.forType(new Wildcard(Object.class, bound));
		}
		Class<?> type = ClassUtils.forName(json.path("class").asText(), classLoader);
		List<ResolvableType> arguments = new ArrayList<>();
		for (JsonNode argument : json.path("arguments")) {
			arguments.add(readType(argument, classLoader));
		}
		// In this node's release, the class may have other type parameters.
		return (arguments.isEmpty() || arguments.size() != type.getTypeParameters().length)
				? ResolvableType.forClass(type)
				: ResolvableType.forClassWithGenerics(type, arguments.toArray(ResolvableType[]::new));
	}

	private record Wildcard(Type upper, @Nullable Type lower) implements WildcardType {

		@Override
		public Type[] getUpperBounds() {
			return new Type[] { this.upper };
		}

		@Override
		public Type[] getLowerBounds() {
			return (this.lower != null) ? new Type[] { this.lower } : new Type[0];
		}

	}

}
