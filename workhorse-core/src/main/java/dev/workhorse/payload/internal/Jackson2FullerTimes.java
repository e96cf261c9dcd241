package dev.workhorse.payload.internal;

import java.io.IOException;
import java.sql.Timestamp;
import java.time.Month;
import java.util.Date;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.std.StdScalarSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Writes months by their names, paths as given, and the {@link ExactTimes}, with Jackson
 * 2. The application's own serializers are left alone.
 */
final class Jackson2FullerTimes extends BeanSerializerModifier {

	private final boolean ignoresDateFormat;

	private final boolean ignoresPatterns;

	Jackson2FullerTimes(boolean ignoresDateFormat, boolean ignoresPatterns) {
		this.ignoresDateFormat = ignoresDateFormat;
		this.ignoresPatterns = ignoresPatterns;
	}

	/**
	 * Return the class of a type's values, looking into collections and optionals.
	 */
	static Class<?> innermostClass(JavaType type) {
		return (type.getContentType() != null && !type.getContentType().equals(type))
				? innermostClass(type.getContentType()) : type.getRawClass();
	}

	@Override
	public JsonSerializer<?> modifySerializer(SerializationConfig config, BeanDescription bean,
			JsonSerializer<?> serializer) {
		Class<?> type = bean.getBeanClass();
		if (!ExactTimes.isStandard(serializer)) {
			return serializer;
		}
		if (type == Timestamp.class) {
			return new TimestampWriter(serializer, this.ignoresDateFormat);
		}
		return (type == Month.class || FullerForms.isPath(type) || (this.ignoresPatterns && ExactTimes.appliesTo(type)))
				? ToStringSerializer.instance : serializer;
	}

	private static final class TimestampWriter extends StdScalarSerializer<Timestamp> implements ContextualSerializer {

		private final JsonSerializer<Object> plain;

		private final boolean signedYear;

		@SuppressWarnings("unchecked")
		TimestampWriter(JsonSerializer<?> plain, boolean signedYear) {
			super(Timestamp.class);
			this.signedYear = signedYear;
			this.plain = (JsonSerializer<Object>) plain;
		}

		@Override
		public JsonSerializer<?> createContextual(SerializerProvider context, @Nullable BeanProperty property)
				throws JsonMappingException {
			JsonSerializer<?> contextual = context.handleSecondaryContextualization(this.plain, property);
			// The reader of a plain date has no use for nanoseconds.
			return (property != null && innermostClass(property.getType()) == Date.class) ? contextual
					: new TimestampWriter(contextual, this.signedYear);
		}

		@Override
		public void serialize(Timestamp time, JsonGenerator json, SerializerProvider context) throws IOException {
			String exact = ExactTimes.write(time, context.getTimeZone().toZoneId(), this.signedYear);
			if (exact != null) {
				json.writeString(exact);
			}
			else {
				this.plain.serialize(time, json, context);
			}
		}

	}

}
