package dev.workhorse.autoconfigure.internal.payload;

import dev.workhorse.payload.internal.DecimalPrecisionCheck;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.jdk.NumberDeserializers.NumberDeserializer;

/**
 * Passes the decimals that Jackson 3 reads into a {@code Number} to
 * {@link DecimalPrecisionCheck}, which checks whether precision was lost.
 */
final class Jackson3DecimalPrecisionCheck extends ValueDeserializerModifier {

	private final DecimalPrecisionCheck lostDigitsCheck = new DecimalPrecisionCheck();

	@Override
	public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier bean,
			ValueDeserializer<?> deserializer) {
		return (deserializer.getClass() == NumberDeserializer.class) ? new PrecisionCheckingDeserializer()
				: deserializer;
	}

	private final class PrecisionCheckingDeserializer extends NumberDeserializer {

		@Override
		public Object deserialize(JsonParser parser, DeserializationContext context) {
			Object number = super.deserialize(parser, context);
			if (number instanceof Double read && parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)
					&& parser.getStringLength() > DecimalPrecisionCheck.MAX_EXACT_DOUBLE_DIGITS) {
				Jackson3DecimalPrecisionCheck.this.lostDigitsCheck.warnIfDigitsLost(parser.currentName(),
						parser.getString(), read);
			}
			return number;
		}

	}

}
