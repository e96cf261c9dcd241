package dev.workhorse.autoconfigure.internal.payload;

import dev.workhorse.payload.internal.WholeNumbers;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * Reads {@link WholeNumbers} with Jackson 3.
 */
final class Jackson3WholeNumbers extends DelegatingDeserializer {

	Jackson3WholeNumbers(ValueDeserializer<?> plain) {
		super(plain);
	}

	@Override
	protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> plain) {
		return new Jackson3WholeNumbers(plain);
	}

	@Override
	public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
		if (!parser.hasToken(JsonToken.START_ARRAY)) {
			refuseFraction(parser, context);
			return super.deserialize(parser, context);
		}
		return super.deserialize(new JsonParserDelegate(parser) {

			@Override
			public @Nullable JsonToken nextToken() {
				JsonToken token = parser.nextToken();
				refuseFraction(parser, context);
				return token;
			}

		}, context);
	}

	private void refuseFraction(JsonParser parser, DeserializationContext context) {
		if (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && WholeNumbers.hasFraction(parser.getDecimalValue())) {
			context.reportInputMismatch(this, WholeNumbers.REFUSAL);
		}
	}

}
