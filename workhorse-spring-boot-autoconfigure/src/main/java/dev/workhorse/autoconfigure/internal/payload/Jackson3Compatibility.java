package dev.workhorse.autoconfigure.internal.payload;

import java.time.Month;
import java.time.Year;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.jdk.JDKFromStringDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Lets Jackson 3 share a job store with Jackson 2, whose defaults write enums, months,
 * years, locales and {@link java.util.Date} differently.
 */
final class Jackson3Compatibility {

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
	 * Extends Jackson's own deserializer, and leaves one of the application alone.
	 */
	private static final class Readers extends ValueDeserializerModifier {

		@Override
		public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier bean,
				ValueDeserializer<?> deserializer) {
			return (bean.getBeanClass() == Locale.class && deserializer instanceof JDKFromStringDeserializer)
					? new LocaleReader(deserializer) : deserializer;
		}

	}

	/**
	 * Jackson 2 writes {@code zh_TW_#Hant}, whose script Jackson 3 would read as a
	 * variant.
	 */
	private static final class LocaleReader extends DelegatingDeserializer {

		private static final Pattern WITH_SCRIPT = Pattern.compile("([a-z]{2,3})_([A-Z]{2}|\\d{3}|)_#([A-Z][a-z]{3})");

		LocaleReader(ValueDeserializer<?> plain) {
			super(plain);
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> plain) {
			return new LocaleReader(plain);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			Matcher parts = WITH_SCRIPT.matcher((parser.hasToken(JsonToken.VALUE_STRING)) ? parser.getString() : "");
			if (!parts.matches()) {
				return super.deserialize(parser, context);
			}
			return new Locale.Builder().setLanguage(parts.group(1))
				.setRegion(parts.group(2))
				.setScript(parts.group(3))
				.build();
		}

	}

}
