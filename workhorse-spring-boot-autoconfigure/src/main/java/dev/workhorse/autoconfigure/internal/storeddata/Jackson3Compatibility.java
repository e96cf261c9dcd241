package dev.workhorse.autoconfigure.internal.storeddata;

import java.time.Month;
import java.time.Year;
import java.util.Locale;

import dev.workhorse.internal.storeddata.EnumAndLocaleCorrector;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.jdk.EnumDeserializer;
import tools.jackson.databind.deser.jdk.JDKFromStringDeserializer;
import tools.jackson.databind.deser.jdk.JDKKeyDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Lets Jackson 3 share a job store with Jackson 2, whose defaults write enums, months,
 * years, locales and {@link java.util.Date} differently. Extends Jackson's own
 * deserializers, and leaves those of the application alone.
 */
public final class Jackson3Compatibility extends ValueDeserializerModifier {

	private final EnumAndLocaleCorrector valueCorrector;

	public Jackson3Compatibility(EnumAndLocaleCorrector valueCorrector) {
		this.valueCorrector = valueCorrector;
	}

	@Override
	public ValueDeserializer<?> modifyEnumDeserializer(DeserializationConfig config, JavaType type,
			BeanDescription.Supplier bean, ValueDeserializer<?> deserializer) {
		return (deserializer instanceof EnumDeserializer)
				? new CorrectingValueDeserializer(deserializer, enumConstantRule(config, type)) : deserializer;
	}

	@Override
	public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier bean,
			ValueDeserializer<?> deserializer) {
		return (bean.getBeanClass() == Locale.class && deserializer instanceof JDKFromStringDeserializer)
				? new CorrectingValueDeserializer(deserializer, this.valueCorrector::parseLocaleWrittenByJackson2)
				: deserializer;
	}

	@Override
	public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type, KeyDeserializer keys) {
		boolean standard = keys instanceof JDKKeyDeserializer;
		if (standard && type.hasRawClass(Locale.class)) {
			return new CorrectingKeyDeserializer(keys, this.valueCorrector::parseLocaleWrittenByJackson2);
		}
		return (standard && type.isEnumType()) ? new CorrectingKeyDeserializer(keys, enumConstantRule(config, type))
				: keys;
	}

	private EnumAndLocaleCorrector.Rule enumConstantRule(DeserializationConfig config, JavaType type) {
		AnnotatedClass annotated = config.classIntrospectorInstance().introspectClassAnnotations(type);
		Enum<?>[] constants = (Enum<?>[]) type.getRawClass().getEnumConstants();
		return this.valueCorrector.ruleForEnum(type.getRawClass(),
				config.getAnnotationIntrospector().findDefaultEnumValue(config, annotated, constants));
	}

	/**
	 * Return a copy of a Jackson 3 mapper that writes values as Jackson 2 does by
	 * default.
	 */
	public static JsonMapper writingLikeJackson2(JsonMapper mapper) {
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

	private static final class CorrectingValueDeserializer extends DelegatingDeserializer {

		private final EnumAndLocaleCorrector.Rule rule;

		CorrectingValueDeserializer(ValueDeserializer<?> plain, EnumAndLocaleCorrector.Rule rule) {
			super(plain);
			this.rule = rule;
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> plain) {
			return new CorrectingValueDeserializer(plain, this.rule);
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
			String text = (parser.hasToken(JsonToken.VALUE_STRING)) ? parser.getString() : null;
			Object read = super.deserialize(parser, context);
			return (text != null) ? this.rule.apply(text, read) : read;
		}

	}

	private static final class CorrectingKeyDeserializer extends KeyDeserializer {

		private final KeyDeserializer plain;

		private final EnumAndLocaleCorrector.Rule rule;

		CorrectingKeyDeserializer(KeyDeserializer plain, EnumAndLocaleCorrector.Rule rule) {
			this.plain = plain;
			this.rule = rule;
		}

		@Override
		public @Nullable Object deserializeKey(String key, DeserializationContext context) {
			return this.rule.apply(key, this.plain.deserializeKey(key, context));
		}

	}

}
