package dev.workhorse.autoconfigure.internal.payload;

import java.sql.Timestamp;
import java.time.Month;
import java.util.Date;

import dev.workhorse.payload.internal.ExactTimes;
import dev.workhorse.payload.internal.FullerForms;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.std.StdScalarSerializer;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * Writes months by their names, paths as given, and the {@link ExactTimes}, with Jackson
 * 3. The application's own serializers are left alone.
 */
final class Jackson3FullerTimes extends ValueSerializerModifier {

	private final boolean ignoresDateFormat;

	private final boolean ignoresPatterns;

	Jackson3FullerTimes(boolean ignoresDateFormat, boolean ignoresPatterns) {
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
	public ValueSerializer<?> modifySerializer(SerializationConfig config, BeanDescription.Supplier bean,
			ValueSerializer<?> serializer) {
		Class<?> type = bean.getBeanClass();
		if (!ExactTimes.isStandard(serializer)) {
			return serializer;
		}
		if (type == Timestamp.class) {
			return new TimestampWriter(serializer, this.ignoresDateFormat);
		}
		if (type == Month.class) {
			return new MonthWriter(serializer);
		}
		return (FullerForms.isPath(type) || (this.ignoresPatterns && ExactTimes.appliesTo(type)))
				? ToStringSerializer.instance : serializer;
	}

	private static final class MonthWriter extends StdScalarSerializer<Month> {

		private final ValueSerializer<?> plain;

		MonthWriter(ValueSerializer<?> plain) {
			super(Month.class);
			this.plain = plain;
		}

		@Override
		public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
			// The reader of a pattern does not know the names.
			return (findFormatOverrides(context, property, Month.class).hasPattern())
					? context.handleSecondaryContextualization(this.plain, property) : this;
		}

		@Override
		public void serialize(Month month, JsonGenerator json, SerializationContext context) {
			json.writeString(month.name());
		}

	}

	private static final class TimestampWriter extends StdScalarSerializer<Timestamp> {

		private final ValueSerializer<Object> plain;

		private final boolean signedYear;

		@SuppressWarnings("unchecked")
		TimestampWriter(ValueSerializer<?> plain, boolean signedYear) {
			super(Timestamp.class);
			this.signedYear = signedYear;
			this.plain = (ValueSerializer<Object>) plain;
		}

		@Override
		public ValueSerializer<?> createContextual(SerializationContext context, @Nullable BeanProperty property) {
			ValueSerializer<?> contextual = context.handleSecondaryContextualization(this.plain, property);
			// The reader of a plain date has no use for nanoseconds.
			return (property != null && innermostClass(property.getType()) == Date.class) ? contextual
					: new TimestampWriter(contextual, this.signedYear);
		}

		@Override
		public void serialize(Timestamp time, JsonGenerator json, SerializationContext context) {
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
