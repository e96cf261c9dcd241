package dev.workhorse.internal.storeddata;

import java.io.IOException;
import java.text.DateFormat;
import java.text.SimpleDateFormat;
import java.time.Month;
import java.time.Year;
import java.util.Locale;
import java.util.function.Function;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.EnumDeserializer;
import com.fasterxml.jackson.databind.deser.std.FromStringDeserializer;
import com.fasterxml.jackson.databind.deser.std.StdKeyDeserializer;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.std.DateSerializer;
import com.fasterxml.jackson.databind.util.StdDateFormat;
import org.jspecify.annotations.Nullable;

/**
 * Lets Jackson 2 share a job store with Jackson 3, whose defaults write enums, months,
 * years, locales and {@link java.util.Date} differently. Extends Jackson's own
 * deserializers, and leaves those of the application alone.
 */
public final class Jackson2Compatibility extends BeanDeserializerModifier {

	private final EnumAndLocaleCorrector valueCorrector;

	/**
	 * Whether the application's mapper writes months as names. If it writes numbers, they
	 * are zero-based and must not be corrected.
	 */
	private final boolean monthsAreNames;

	public Jackson2Compatibility(ObjectMapper mapper, EnumAndLocaleCorrector valueCorrector) {
		this.valueCorrector = valueCorrector;
		this.monthsAreNames = mapper.copy().valueToTree(Month.MARCH).isTextual();
	}

	@Override
	public JsonDeserializer<?> modifyEnumDeserializer(DeserializationConfig config, JavaType type, BeanDescription bean,
			JsonDeserializer<?> deserializer) {
		if (!(deserializer instanceof EnumDeserializer)) {
			return deserializer;
		}
		return (type.hasRawClass(Month.class) && this.monthsAreNames) ? new MonthReader(deserializer)
				: new CorrectingValueDeserializer(deserializer, ruleForEnum(config, type));
	}

	@Override
	public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription bean,
			JsonDeserializer<?> deserializer) {
		return (bean.getBeanClass() == Locale.class && deserializer instanceof FromStringDeserializer.Std)
				? new CorrectingValueDeserializer(deserializer, this.valueCorrector::parseLocaleWrittenByJackson3)
				: deserializer;
	}

	@Override
	public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type, KeyDeserializer keys) {
		boolean standard = keys instanceof StdKeyDeserializer;
		return (standard && type.isEnumType()) ? new CorrectingKeyDeserializer(keys, ruleForEnum(config, type)) : keys;
	}

	private EnumAndLocaleCorrector.Rule ruleForEnum(DeserializationConfig config, JavaType type) {
		AnnotatedClass annotated = config.introspectClassAnnotations(type).getClassInfo();
		Enum<?>[] constants = (Enum<?>[]) type.getRawClass().getEnumConstants();
		return this.valueCorrector.ruleForEnum(type.getRawClass(),
				config.getAnnotationIntrospector().findDefaultEnumValue(annotated, constants));
	}

	/**
	 * Return a copy of a mapper that writes values as Jackson 3 does by default.
	 */
	public ObjectMapper writingLikeJackson3(ObjectMapper mapper) {
		ObjectMapper copy = writingLikeJackson3ExceptMonths(mapper);
		return (this.monthsAreNames)
				? copy.registerModule(
						new SimpleModule("workhorse-jackson3-months").addSerializer(Month.class, new MonthWriter()))
				: copy;
	}

	/**
	 * Return such a copy for the fuller forms, in which both Jacksons name months.
	 */
	public static ObjectMapper writingLikeJackson3ExceptMonths(ObjectMapper mapper) {
		SimpleModule writers = new SimpleModule("workhorse-jackson3-writers")
			.addSerializer(Year.class, serializerWritingAs(Year::getValue))
			.addSerializer(Locale.class,
					serializerWritingAs((locale) -> locale.equals(Locale.ROOT) ? "" : locale.toLanguageTag()))
			.addSerializer(java.sql.Date.class, DateSerializer.instance);
		ObjectMapper copy = mapper.copy().enable(SerializationFeature.WRITE_ENUMS_USING_TO_STRING);
		if (copy.getDateFormat() instanceof StdDateFormat) {
			DateFormat withZ = new SimpleDateFormat("yyyy-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);
			withZ.setTimeZone(copy.getSerializationConfig().getTimeZone());
			copy.setDateFormat(withZ);
		}
		return copy.registerModule(writers);
	}

	private static <T> JsonSerializer<T> serializerWritingAs(Function<T, Object> form) {
		return new JsonSerializer<>() {

			@Override
			public void serialize(T value, JsonGenerator generator, SerializerProvider context) throws IOException {
				context.defaultSerializeValue(form.apply(value), generator);
			}

		};
	}

	private static boolean writesMonthAsIndex(MapperConfig<?> config, @Nullable BeanProperty month) {
		JsonFormat.Shape shape = (month != null) ? month.findPropertyFormat(config, Month.class).getShape()
				: JsonFormat.Shape.ANY;
		return shape.isNumeric() || shape == JsonFormat.Shape.ARRAY;
	}

	private static final class MonthWriter extends JsonSerializer<Month> implements ContextualSerializer {

		@Override
		public JsonSerializer<Month> createContextual(SerializerProvider context, @Nullable BeanProperty property) {
			return (writesMonthAsIndex(context.getConfig(), property))
					? serializerWritingAs((month) -> month.getValue() - 1) : this;
		}

		@Override
		public void serialize(Month month, JsonGenerator generator, SerializerProvider context) throws IOException {
			generator.writeNumber(month.getValue());
		}

	}

	/**
	 * Reads month numbers as one-based. Jackson 3 writes March as 3, which Jackson 2
	 * would read as April.
	 */
	private final class MonthReader extends DelegatingDeserializer {

		MonthReader(JsonDeserializer<?> names) {
			super(names);
		}

		@Override
		protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> names) {
			return new MonthReader(names);
		}

		@Override
		public JsonDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property)
				throws JsonMappingException {
			return (writesMonthAsIndex(context.getConfig(), property)) ? getDelegatee()
					: super.createContextual(context, property);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			int number = (parser.hasToken(JsonToken.VALUE_NUMBER_INT)) ? parser.getIntValue() : 0;
			return (number >= 1 && number <= 12)
					? Jackson2Compatibility.this.valueCorrector.logAndReturnCorrection(number, Month.of(number))
					: super.deserialize(parser, context);
		}

	}

	private static final class CorrectingValueDeserializer extends DelegatingDeserializer {

		private final EnumAndLocaleCorrector.Rule rule;

		CorrectingValueDeserializer(JsonDeserializer<?> plain, EnumAndLocaleCorrector.Rule rule) {
			super(plain);
			this.rule = rule;
		}

		@Override
		protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
			return new CorrectingValueDeserializer(plain, this.rule);
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			String text = (parser.hasToken(JsonToken.VALUE_STRING)) ? parser.getText() : null;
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
		public @Nullable Object deserializeKey(String key, DeserializationContext context) throws IOException {
			return this.rule.apply(key, this.plain.deserializeKey(key, context));
		}

	}

}
