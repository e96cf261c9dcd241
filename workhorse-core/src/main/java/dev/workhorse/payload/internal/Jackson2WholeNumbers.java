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
		if (!parser.hasToken(JsonToken.START_ARRAY)) {
			refuseFraction(parser, context);
			return super.deserialize(parser, context);
		}
		return super.deserialize(new JsonParserDelegate(parser) {

			@Override
			public @Nullable JsonToken nextToken() throws IOException {
				JsonToken token = parser.nextToken();
				refuseFraction(parser, context);
				return token;
			}

		}, context);
	}

	private void refuseFraction(JsonParser parser, DeserializationContext context) throws IOException {
		if (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && WholeNumbers.hasFraction(parser.getDecimalValue())) {
			context.reportInputMismatch(this, WholeNumbers.REFUSAL);
		}
	}

}
