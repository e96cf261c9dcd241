package dev.workhorse.payload;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.workhorse.PrintableText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles JSON that a mapper with other settings wrote. Jackson reports an unknown
 * property only after it has created the object, so JSON with a suspicious one is read a
 * second time, with a {@link Jackson2Respeller}.
 */
final class Jackson2Spellings extends DeserializationProblemHandler {

	private static final Logger logger = LoggerFactory.getLogger(PayloadCodec.class);

	/** Stored JSON can have any number of names. */
	private static final int MAX_NAMES = 100;

	private final Map<Class<?>, Names> names = new ConcurrentHashMap<>();

	@SuppressWarnings("ThreadLocalUsage")
	private final ThreadLocal<@Nullable Stage> stage = new ThreadLocal<>();

	/**
	 * Return a module that shows this handler the unknown properties of classes that are
	 * annotated to ignore them.
	 */
	static Module unknownProperties() {
		return new SimpleModule("workhorse-unknown-properties").setDeserializerModifier(new BeanDeserializerModifier() {

			@Override
			public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription bean,
					BeanDeserializerBuilder builder) {
				// a handler of the application could reject them
				if (!config.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
						&& config.getProblemHandlers().next() == null) {
					builder.setIgnoreUnknownProperties(false);
				}
				return builder;
			}

		});
	}

	/**
	 * Return the module for the mapper of the second reading.
	 */
	Module respeller() {
		return new SimpleModule("workhorse-respeller")
			.setDeserializerModifier(new Jackson2Respeller(() -> this.stage.set(Stage.RESPELLED)));
	}

	/**
	 * Read JSON as it is stored, unless a property of it has another spelling.
	 */
	@Nullable Object read(Supplier<@Nullable Object> asStored, Supplier<@Nullable Object> respelled) {
		Object value;
		try {
			value = asStored.get();
		}
		catch (PayloadException ex) {
			return readAgain(respelled, () -> {
				throw ex;
			});
		}
		return (this.stage.get() == Stage.SUSPICIOUS) ? readAgain(respelled, () -> value) : value;
	}

	private @Nullable Object readAgain(Supplier<@Nullable Object> respelled, Supplier<@Nullable Object> first) {
		this.stage.set(Stage.REREADING);
		try {
			Object value = respelled.get();
			if (this.stage.get() == Stage.RESPELLED) {
				return value;
			}
		}
		catch (PayloadException ex) {
			if (this.stage.get() == Stage.RESPELLED) {
				throw ex;
			}
		}
		finally {
			this.stage.remove();
		}
		return first.get();
	}

	@Override
	public @Nullable Object handleWeirdStringValue(DeserializationContext context, Class<?> type, String text,
			String failure) {
		return handleWeirdKey(context, type, text, failure);
	}

	@Override
	public @Nullable Object handleWeirdKey(DeserializationContext context, Class<?> type, String text, String failure) {
		return (type.isEnum()) ? Jackson2Enums.constant(type, text, NOT_HANDLED) : NOT_HANDLED;
	}

	@Override
	public boolean handleUnknownProperty(DeserializationContext context, JsonParser parser,
			@Nullable JsonDeserializer<?> deserializer, Object bean, String name) {
		if (deserializer == null || context.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)) {
			return false;
		}
		Class<?> type = (bean instanceof Class<?> declared) ? declared : bean.getClass();
		Names known = this.names.computeIfAbsent(type, (key) -> Names.of(deserializer));
		String expected = known.expected().get(Jackson2Respeller.fold(name));
		Stage current = this.stage.get();
		if (current == Stage.REREADING || current == Stage.RESPELLED) {
			if (isNew(known.reported(), name)) {
				report(type, name, expected);
			}
		}
		else if (expected != null || isNew(known.met(), name)) {
			this.stage.set(Stage.SUSPICIOUS);
		}
		return false;
	}

	private static boolean isNew(Set<String> names, String name) {
		return names.size() < MAX_NAMES && !names.contains(name) && names.add(name);
	}

	private static void report(Class<?> type, String name, @Nullable String expected) {
		if (expected != null && !expected.equals(name)) {
			logger.warn(
					"Ignored the stored property '{}', because {} expects '{}'. "
							+ "Use the same naming strategy on all nodes, or add @JsonAlias with the stored name",
					PrintableText.of(name), type.getName(), expected);
		}
	}

	/**
	 * How far the reading on a thread has come.
	 */
	private enum Stage {

		SUSPICIOUS, REREADING, RESPELLED

	}

	/**
	 * The property names of a class.
	 *
	 * @param expected the names that it reads, by their folded form
	 * @param met the unknown names that have caused a second reading
	 * @param reported the names that were still unknown then
	 */
	private record Names(Map<String, String> expected, Set<String> met, Set<String> reported) {

		static Names of(JsonDeserializer<?> deserializer) {
			Map<String, String> expected = new HashMap<>();
			Collection<Object> names = deserializer.getKnownPropertyNames();
			if (names != null) {
				names.forEach((name) -> expected.put(Jackson2Respeller.fold(name.toString()), name.toString()));
			}
			return new Names(expected, ConcurrentHashMap.newKeySet(), ConcurrentHashMap.newKeySet());
		}

	}

}
