package dev.workhorse.autoconfigure.internal.payload;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import dev.workhorse.PrintableText;
import dev.workhorse.payload.PayloadCodec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;

/**
 * Handles JSON that a mapper with other settings wrote. Reads an enum by its name or its
 * {@code toString()}, and warns of a property that is stored under another naming
 * strategy.
 */
final class Jackson3Spellings extends DeserializationProblemHandler {

	private static final Logger logger = LoggerFactory.getLogger(PayloadCodec.class);

	/** The properties of each class that have had no warning, by their folded names. */
	private final Map<Class<?>, Map<String, String>> unreported = new ConcurrentHashMap<>();

	@Override
	public Object handleWeirdStringValue(DeserializationContext context, Class<?> type, String text, String failure) {
		return constant(type, text);
	}

	@Override
	public Object handleWeirdKey(DeserializationContext context, Class<?> type, String text, String failure) {
		return constant(type, text);
	}

	private static Object constant(Class<?> type, String text) {
		if (!type.isEnum()) {
			return NOT_HANDLED;
		}
		List<?> matches = Arrays.stream(type.getEnumConstants())
			.filter((constant) -> text.equals(((Enum<?>) constant).name()) || text.equals(constant.toString()))
			.toList();
		return (matches.size() == 1) ? matches.get(0) : NOT_HANDLED;
	}

	@Override
	public boolean handleUnknownProperty(DeserializationContext context, JsonParser parser,
			@Nullable ValueDeserializer<?> deserializer, Object bean, String name) {
		if (deserializer == null) {
			return false;
		}
		Class<?> type = (bean instanceof Class<?> declared) ? declared : bean.getClass();
		String expected = this.unreported.computeIfAbsent(type, (key) -> properties(deserializer)).remove(fold(name));
		if (expected != null && !expected.equals(name)) {
			logger.warn(
					"Ignored the stored property '{}', because {} expects '{}'. "
							+ "Use the same naming strategy on all nodes, or add @JsonAlias with the stored name",
					PrintableText.of(name), type.getName(), expected);
		}
		return false;
	}

	private static Map<String, String> properties(ValueDeserializer<?> deserializer) {
		Map<String, String> properties = new ConcurrentHashMap<>();
		Collection<Object> names = deserializer.getKnownPropertyNames();
		if (names != null) {
			names.forEach((name) -> properties.put(fold(name.toString()), name.toString()));
		}
		return properties;
	}

	private static String fold(String name) {
		return name.replace("_", "").replace("-", "").replace(".", "").toLowerCase(Locale.ROOT);
	}

}
