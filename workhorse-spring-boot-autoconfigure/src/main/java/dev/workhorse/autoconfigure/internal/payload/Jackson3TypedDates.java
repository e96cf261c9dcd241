package dev.workhorse.autoconfigure.internal.payload;

import com.fasterxml.jackson.annotation.JsonFormat;
import dev.workhorse.payload.internal.InvalidDateCheck;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.ClassUtil;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Makes Jackson 3's built-in date and time deserializers reject invalid input that they
 * would otherwise adjust, see {@link InvalidDateCheck}. The application's own
 * deserializers are not changed.
 */
final class Jackson3TypedDates extends SimpleModule {

	Jackson3TypedDates() {
		super("workhorse-typed-dates");
	}

	@Override
	public void setupModule(SetupContext context) {
		context.addDeserializerModifier(new DefaultDeserializerWrapper());
		context.insertAnnotationIntrospector(new AnnotatedDeserializerWrapper());
	}

	private static final class DefaultDeserializerWrapper extends ValueDeserializerModifier {

		@Override
		public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier bean,
				ValueDeserializer<?> deserializer) {
			return (InvalidDateCheck.isDateOrTimeType(bean.getBeanClass())
					&& deserializer.getClass().getName().startsWith("tools.jackson."))
							? new ExactDateDeserializer(deserializer, JsonFormat.Value.empty()) : deserializer;
		}

	}

	/**
	 * Wraps deserializers that are named in {@code @JsonDeserialize(using = ...)},
	 * because Jackson does not pass those to a deserializer modifier.
	 */
	private static final class AnnotatedDeserializerWrapper extends NopAnnotationIntrospector {

		@Override
		public @Nullable Object findDeserializer(MapperConfig<?> config, Annotated member) {
			JsonDeserialize declared = member.getAnnotation(JsonDeserialize.class);
			if (declared == null || !declared.using().getName().startsWith("tools.jackson.databind.ext.javatime.")) {
				return null;
			}
			return new ExactDateDeserializer(ClassUtil.createInstance(declared.using(), true),
					JsonFormat.Value.empty());
		}

	}

	private static final class ExactDateDeserializer extends DelegatingDeserializer {

		private final JsonFormat.Value format;

		ExactDateDeserializer(ValueDeserializer<?> lenient, JsonFormat.Value format) {
			super(lenient);
			this.format = format;
		}

		@Override
		protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> lenient) {
			return new ExactDateDeserializer(lenient, this.format);
		}

		@Override
		public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
			return new ExactDateDeserializer(
					context.handleSecondaryContextualization(getDelegatee(), property,
							context.constructType(handledType())),
					findFormatOverrides(context, property, handledType()));
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
			String text = (parser.hasToken(JsonToken.VALUE_STRING) || parser.hasToken(JsonToken.VALUE_NUMBER_INT))
					? parser.getString() : "";
			Object value = super.deserialize(parser, context);
			if (value == null || this.format.isLenient() || !InvalidDateCheck.isDateOrTimeType(handledType())
					|| InvalidDateCheck.valueMatchesText(text, value, () -> dateFormat(context),
							(other) -> read(other, context))) {
				return value;
			}
			return context.reportInputMismatch(this, "\"%s\" is not a valid %s", text, handledType().getSimpleName());
		}

		private InvalidDateCheck.Format dateFormat(DeserializationContext context) {
			return InvalidDateCheck.dateFormat(this.format, context.getLocale(), context.getConfig().getDateFormat(),
					context.getTimeZone());
		}

		private @Nullable Object read(String text, DeserializationContext context) {
			try (TokenBuffer tokens = context.bufferForInputBuffering()) {
				tokens.writeString(text);
				return getDelegatee().deserialize(tokens.asParserOnFirstToken(context), context);
			}
			catch (JacksonException ex) {
				return null;
			}
		}

	}

}
