package dev.workhorse.payload.internal;

import java.io.IOException;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.ClassUtil;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Makes Jackson 2's own date deserializers reject text that they would read as a
 * different date, such as 31 February (see {@link InvalidDateCheck}). The application's
 * deserializers are left alone.
 */
public final class Jackson2StrictDatesModule extends SimpleModule {

	public Jackson2StrictDatesModule() {
		super("workhorse-typed-dates");
	}

	@Override
	public void setupModule(SetupContext context) {
		context.addBeanDeserializerModifier(new WrapDefaultDeserializers());
		context.insertAnnotationIntrospector(new WrapAnnotatedDeserializers());
	}

	private static final class WrapDefaultDeserializers extends BeanDeserializerModifier {

		@Override
		public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription bean,
				JsonDeserializer<?> deserializer) {
			return (InvalidDateCheck.isDateOrTimeType(bean.getBeanClass())
					&& deserializer.getClass().getName().startsWith("com.fasterxml.jackson."))
							? new ExactDateDeserializer(deserializer, JsonFormat.Value.empty()) : deserializer;
		}

	}

	/**
	 * Adds the date check to a Jackson deserializer that a property selects with
	 * {@code @JsonDeserialize(using = ...)}. Jackson does not pass such a deserializer to
	 * a {@code BeanDeserializerModifier}.
	 */
	private static final class WrapAnnotatedDeserializers extends NopAnnotationIntrospector {

		@Override
		public @Nullable Object findDeserializer(Annotated member) {
			JsonDeserialize declared = member.getAnnotation(JsonDeserialize.class);
			if (declared == null || !declared.using().getName().startsWith("com.fasterxml.jackson.datatype.jsr310.")) {
				return null;
			}
			return new ExactDateDeserializer(ClassUtil.createInstance(declared.using(), true),
					JsonFormat.Value.empty());
		}

	}

	private static final class ExactDateDeserializer extends DelegatingDeserializer {

		private final JsonFormat.Value format;

		ExactDateDeserializer(JsonDeserializer<?> lenient, JsonFormat.Value format) {
			super(lenient);
			this.format = format;
		}

		@Override
		protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> lenient) {
			return new ExactDateDeserializer(lenient, this.format);
		}

		@Override
		public JsonDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property)
				throws JsonMappingException {
			return new ExactDateDeserializer(
					context.handleSecondaryContextualization(getDelegatee(), property,
							context.constructType(handledType())),
					findFormatOverrides(context, property, handledType()));
		}

		@Override
		public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			String text = (parser.hasToken(JsonToken.VALUE_STRING) || parser.hasToken(JsonToken.VALUE_NUMBER_INT))
					? parser.getText() : "";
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
				return getDelegatee().deserialize(tokens.asParserOnFirstToken(), context);
			}
			catch (IOException ex) {
				return null;
			}
		}

	}

}
