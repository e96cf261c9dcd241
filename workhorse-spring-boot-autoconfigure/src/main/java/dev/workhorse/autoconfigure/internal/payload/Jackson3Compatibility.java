package dev.workhorse.autoconfigure.internal.payload;

import java.time.Month;
import java.time.Year;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.jdk.JDKFromStringDeserializer;
import tools.jackson.databind.deser.jdk.JDKKeyDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

import org.springframework.util.StringUtils;

/**
 * Lets Jackson 3 share a job store with Jackson 2, whose defaults write enums, months,
 * years, locales and {@link java.util.Date} differently.
 */
final class Jackson3Compatibility {

	private static final Pattern EXTENDED_LOCALE = Pattern.compile("(?<language>[a-z]*)_(?<region>[A-Z0-9]*)"
			+ "_(?:(?<variant>\\w+)_)?#(?<script>[A-Z][a-z]{3})?[_-]?(?<rest>.*)");

	private Jackson3Compatibility() {
	}

	/**
	 * Return a module for the values that Jackson 3 would misread without an error.
	 */
	static JacksonModule readers() {
		return new SimpleModule("workhorse-jackson2-readers").setDeserializerModifier(new Readers());
	}

	/**
	 * Return a copy of a mapper that writes values as Jackson 2 does by default.
	 */
	static JsonMapper writingLikeJackson2(JsonMapper mapper) {
		return mapper.rebuild()
			.disable(EnumFeature.WRITE_ENUMS_USING_TO_STRING)
			.enable(DateTimeFeature.WRITE_UTC_AS_OFFSET)
			.addModule(new SimpleModule("workhorse-jackson2-writers")
				.addSerializer(Month.class, ToStringSerializer.instance)
				.addSerializer(Year.class, ToStringSerializer.instance)
				.addSerializer(Locale.class, ToStringSerializer.instance)
				.addSerializer(java.sql.Date.class, ToStringSerializer.instance))
			.build();
	}

	/**
	 * Parse a form such as {@code zh_TW_#Hant}, in which Jackson 2 writes a locale with a
	 * script or extensions. Jackson 3 would read those as a variant.
	 */
	private static @Nullable Locale extendedLocale(String text) {
		if (!text.contains("_#")) {
			return null;
		}
		Matcher parts = EXTENDED_LOCALE.matcher(text);
		if (!parts.matches()) {
			return null;
		}
		String language = (!parts.group("language").isEmpty()) ? parts.group("language") : "und";
		Locale locale = Locale.forLanguageTag(Stream
			.of(language, parts.group("script"), parts.group("region"), parts.group("variant"), parts.group("rest"))
			.filter(StringUtils::hasLength)
			.collect(Collectors.joining("-"))
			.replace('_', '-'));
		return (locale.toString().equals(text)) ? locale : null;
	}

	/**
	 * Extends Jackson's own deserializers, and leaves those of the application alone.
	 */
	private static final class Readers extends ValueDeserializerModifier {

		@Override
		public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier bean,
				ValueDeserializer<?> deserializer) {
			return (bean.getBeanClass() == Locale.class && deserializer instanceof JDKFromStringDeserializer)
					? new LocaleReader(deserializer) : deserializer;
		}

		@Override
		public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type,
				KeyDeserializer keys) {
			return (type.hasRawClass(Locale.class) && keys instanceof JDKKeyDeserializer) ? new LocaleKeyReader(keys)
					: keys;
		}

	}

	private static final class LocaleReader extends DelegatingDeserializer {

		LocaleReader(ValueDeserializer<?> plain) {
			super(plain);
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> plain) {
			return new LocaleReader(plain);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			Locale extended = (parser.hasToken(JsonToken.VALUE_STRING)) ? extendedLocale(parser.getString()) : null;
			return (extended != null) ? extended : super.deserialize(parser, context);
		}

	}

	private static final class LocaleKeyReader extends KeyDeserializer {

		private final KeyDeserializer plain;

		LocaleKeyReader(KeyDeserializer plain) {
			this.plain = plain;
		}

		@Override
		public Object deserializeKey(String key, DeserializationContext context) {
			Locale extended = extendedLocale(key);
			return (extended != null) ? extended : this.plain.deserializeKey(key, context);
		}

	}

}
