package dev.workhorse.payload.internal;

import java.io.IOException;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@link WholeNumbers} with Jackson 2.
 */
final class Jackson2WholeNumbers extends DelegatingDeserializer {

	Jackson2WholeNumbers(JsonDeserializer<?> plain) {
		super(plain);
	}

	@Override
	protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
		return new Jackson2WholeNumbers(plain);
	}

	@Override
	public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
		if (!parser.hasToken(JsonToken.START_ARRAY) && !parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
			return super.deserialize(parser, context);
		}
		refuseFraction(parser, context);
		return super.deserialize(new JsonParserDelegate(parser) {

			@Override
			public @Nullable JsonToken nextToken() throws IOException {
				JsonToken token = parser.nextToken();
				refuseFraction(parser, context);
				return token;
			}

			// Jackson checks the range, but may round the number to a double.
			@Override
			public long getValueAsLong() throws IOException {
				long rounded = parser.getValueAsLong();
				return (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) ? parser.getDecimalValue().longValueExact()
						: rounded;
			}

		}, context);
	}

	private void refuseFraction(JsonParser parser, DeserializationContext context) throws IOException {
		if (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && WholeNumbers.hasFraction(parser.getDecimalValue())) {
			context.reportInputMismatch(this, WholeNumbers.REFUSAL);
		}
	}

}
