package dev.workhorse.payload.internal;

import java.io.IOException;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.NumberDeserializers.NumberDeserializer;

/**
 * Passes the decimals that Jackson 2 reads as {@code Object} or {@code Number} to
 * {@link DecimalPrecisionCheck}, which warns if they lose precision.
 */
public final class Jackson2DecimalPrecisionCheck extends BeanDeserializerModifier {

	private final DecimalPrecisionCheck precisionCheck = new DecimalPrecisionCheck();

	@Override
	public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription bean,
			JsonDeserializer<?> deserializer) {
		return (deserializer.getClass() == NumberDeserializer.class) ? new CheckingNumberDeserializer() : deserializer;
	}

	private final class CheckingNumberDeserializer extends NumberDeserializer {

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
			Object number = super.deserialize(parser, context);
			if (number instanceof Double read && parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)
					&& parser.getTextLength() > DecimalPrecisionCheck.MAX_EXACT_DOUBLE_DIGITS) {
				Jackson2DecimalPrecisionCheck.this.precisionCheck.warnIfDigitsLost(parser.currentName(),
						parser.getText(), read);
			}
			return number;
		}

	}

}
