package dev.workhorse.payload;

import java.io.IOException;
import java.text.DateFormat;
import java.text.SimpleDateFormat;
import java.time.Month;
import java.time.Year;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;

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
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.EnumDeserializer;
import com.fasterxml.jackson.databind.deser.std.FromStringDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.std.DateSerializer;
import com.fasterxml.jackson.databind.util.StdDateFormat;
import org.jspecify.annotations.Nullable;

/**
 * Lets Jackson 2 share a job store with Jackson 3, whose defaults write enums, months,
 * years, locales and {@link java.util.Date} differently.
 */
final class Jackson2Compatibility {

	/** If the application writes months as numbers, they count from zero. */
	private final boolean monthsAreNames;

	Jackson2Compatibility(ObjectMapper mapper) {
		this.monthsAreNames = mapper.copy().valueToTree(Month.MARCH).isTextual();
	}

	/**
	 * Return a module for the values that Jackson 2 would misread without an error.
	 */
	Module readers() {
		return new SimpleModule("workhorse-jackson3-readers").setDeserializerModifier(new Readers());
	}

	/**
	 * Return a copy of a mapper that writes values as Jackson 3 does by default.
	 */
	ObjectMapper writingLikeJackson3(ObjectMapper mapper) {
		SimpleModule writers = new SimpleModule("workhorse-jackson3-writers")
			.addSerializer(Year.class, writer(Year::getValue))
			.addSerializer(Locale.class, writer((locale) -> locale.equals(Locale.ROOT) ? "" : locale.toLanguageTag()))
			.addSerializer(java.sql.Date.class, DateSerializer.instance);
		if (this.monthsAreNames) {
			writers.addSerializer(Month.class, new MonthWriter());
		}
		ObjectMapper copy = mapper.copy().enable(SerializationFeature.WRITE_ENUMS_USING_TO_STRING);
		if (copy.getDateFormat() instanceof StdDateFormat) {
			DateFormat withZ = new SimpleDateFormat("yyyy-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);
			withZ.setTimeZone(copy.getSerializationConfig().getTimeZone());
			copy.setDateFormat(withZ);
		}
		return copy.registerModule(writers);
	}

	private static <T> JsonSerializer<T> writer(Function<T, Object> form) {
		return new JsonSerializer<>() {

			@Override
			public void serialize(T value, JsonGenerator generator, SerializerProvider context) throws IOException {
				context.defaultSerializeValue(form.apply(value), generator);
			}

		};
	}

	private static boolean isIndexed(MapperConfig<?> config, @Nullable BeanProperty month) {
		JsonFormat.Shape shape = (month != null) ? month.findPropertyFormat(config, Month.class).getShape()
				: JsonFormat.Shape.ANY;
		return shape.isNumeric() || shape == JsonFormat.Shape.ARRAY;
	}

	private static final class MonthWriter extends JsonSerializer<Month> implements ContextualSerializer {

		@Override
		public JsonSerializer<Month> createContextual(SerializerProvider context, @Nullable BeanProperty property) {
			return (isIndexed(context.getConfig(), property)) ? writer((month) -> month.getValue() - 1) : this;
		}

		@Override
		public void serialize(Month month, JsonGenerator generator, SerializerProvider context) throws IOException {
			generator.writeNumber(month.getValue());
		}

	}

	/**
	 * Extends Jackson's own deserializers, and leaves those of the application alone.
	 */
	private final class Readers extends BeanDeserializerModifier {

		@Override
		public JsonDeserializer<?> modifyEnumDeserializer(DeserializationConfig config, JavaType type,
				BeanDescription bean, JsonDeserializer<?> deserializer) {
			return (type.hasRawClass(Month.class) && Jackson2Compatibility.this.monthsAreNames
					&& deserializer instanceof EnumDeserializer) ? new MonthReader(deserializer) : deserializer;
		}

		@Override
		public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription bean,
				JsonDeserializer<?> deserializer) {
			return (bean.getBeanClass() == Locale.class && deserializer instanceof FromStringDeserializer.Std)
					? new LocaleReader(deserializer) : deserializer;
		}

	}

	/**
	 * Jackson 3 writes March as 3, which Jackson 2 would read as April.
	 */
	private static final class MonthReader extends DelegatingDeserializer {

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
			return (isIndexed(context.getConfig(), property)) ? getDelegatee()
					: super.createContextual(context, property);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			int number = (parser.hasToken(JsonToken.VALUE_NUMBER_INT)) ? parser.getIntValue() : 0;
			return (number >= 1 && number <= 12) ? Month.of(number) : super.deserialize(parser, context);
		}

	}

	/**
	 * Jackson 3 writes language tags such as {@code zh-Hant-TW}, whose second part
	 * Jackson 2 would always read as a country.
	 */
	private static final class LocaleReader extends DelegatingDeserializer {

		private static final Pattern WITH_SCRIPT = Pattern.compile("[a-z]{2,3}-[A-Z][a-z]{3}(-.*)?");

		LocaleReader(JsonDeserializer<?> plain) {
			super(plain);
		}

		@Override
		protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
			return new LocaleReader(plain);
		}

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			String text = (parser.hasToken(JsonToken.VALUE_STRING)) ? parser.getText() : "";
			if (text.contains("-")) {
				Locale tagged = Locale.forLanguageTag(text);
				if (tagged.toLanguageTag().equals(text) || WITH_SCRIPT.matcher(text).matches()) {
					return tagged;
				}
			}
			return super.deserialize(parser, context);
		}

	}

}
