package dev.workhorse.payload;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.EnumDeserializer;
import com.fasterxml.jackson.databind.deser.std.StdKeyDeserializer;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import org.jspecify.annotations.Nullable;

/**
 * Reads an enum by its name or its {@code toString()}, where Jackson does not know the
 * stored spelling and would read it as {@code null}, as the default constant or as an
 * index.
 */
final class Jackson2Enums extends BeanDeserializerModifier {

	/**
	 * Return the only constant that a text can mean, or else the given value.
	 */
	static @Nullable Object constant(Class<?> type, String text, @Nullable Object otherwise) {
		List<?> matches = Arrays.stream(type.getEnumConstants())
			.filter((constant) -> text.equals(((Enum<?>) constant).name()) || text.equals(constant.toString()))
			.toList();
		return (matches.size() == 1) ? matches.get(0) : otherwise;
	}

	@Override
	public JsonDeserializer<?> modifyEnumDeserializer(DeserializationConfig config, JavaType type, BeanDescription bean,
			JsonDeserializer<?> deserializer) {
		return (deserializer instanceof EnumDeserializer) ? new ValueReader(deserializer, Constants.of(config, type))
				: deserializer;
	}

	@Override
	public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type, KeyDeserializer keys) {
		boolean standard = keys instanceof StdKeyDeserializer;
		return (type.isEnumType() && standard) ? new KeyReader(keys, Constants.of(config, type)) : keys;
	}

	private record Constants(Class<?> type, @Nullable Object fallback) {

		static Constants of(DeserializationConfig config, JavaType type) {
			AnnotatedClass annotated = config.introspectClassAnnotations(type).getClassInfo();
			Enum<?>[] constants = (Enum<?>[]) type.getRawClass().getEnumConstants();
			return new Constants(type.getRawClass(),
					config.getAnnotationIntrospector().findDefaultEnumValue(annotated, constants));
		}

		@Nullable Object correct(String text, @Nullable Object read) {
			boolean unknown = read == null || read.equals(this.fallback) || isIndex(text, read);
			return (unknown) ? constant(this.type, text, read) : read;
		}

		@SuppressWarnings("EnumOrdinal")
		private static boolean isIndex(String text, Object read) {
			return !text.isEmpty() && Character.isDigit(text.charAt(0)) && read instanceof Enum<?> constant
					&& text.equals(Integer.toString(constant.ordinal()));
		}

	}

	private static final class ValueReader extends DelegatingDeserializer {

		private final Constants constants;

		ValueReader(JsonDeserializer<?> plain, Constants constants) {
			super(plain);
			this.constants = constants;
		}

		@Override
		protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
			return new ValueReader(plain, this.constants);
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			String text = (parser.hasToken(JsonToken.VALUE_STRING)) ? parser.getText() : null;
			Object read = super.deserialize(parser, context);
			return (text != null) ? this.constants.correct(text, read) : read;
		}

	}

	private static final class KeyReader extends KeyDeserializer {

		private final KeyDeserializer plain;

		private final Constants constants;

		KeyReader(KeyDeserializer plain, Constants constants) {
			this.plain = plain;
			this.constants = constants;
		}

		@Override
		public @Nullable Object deserializeKey(String key, DeserializationContext context) throws IOException {
			return this.constants.correct(key, this.plain.deserializeKey(key, context));
		}

	}

}
