package dev.workhorse.autoconfigure.internal.payload;

import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;

import dev.workhorse.payload.internal.WholeNumbers;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalIntDeserializer;
import tools.jackson.databind.ext.jdk8.OptionalLongDeserializer;
import tools.jackson.databind.module.SimpleDeserializers;
import tools.jackson.databind.module.SimpleModule;

/**
 * Reads {@link WholeNumbers} with Jackson 3.
 */
final class Jackson3WholeNumbers extends DelegatingDeserializer {

	Jackson3WholeNumbers(ValueDeserializer<?> plain) {
		super(plain);
	}

	/**
	 * Jackson 3 passes the deserializers of these types to no modifier.
	 */
	static SimpleModule forOptionals() {
		SimpleModule module = new SimpleModule("workhorse-optionals");
		module.setDeserializers(new SimpleDeserializers(
				Map.of(OptionalInt.class, new Jackson3WholeNumbers(new OptionalIntDeserializer()), OptionalLong.class,
						new Jackson3WholeNumbers(new OptionalLongDeserializer()))));
		return module;
	}

	@Override
	protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> plain) {
		return new Jackson3WholeNumbers(plain);
	}

	@Override
	public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
		if (!parser.hasToken(JsonToken.START_ARRAY) && !parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
			return super.deserialize(parser, context);
		}
		refuseFraction(parser, context);
		return super.deserialize(new JsonParserDelegate(parser) {

			@Override
			public @Nullable JsonToken nextToken() {
				JsonToken token = parser.nextToken();
				refuseFraction(parser, context);
				return token;
			}

			// Jackson checks the range, but may round the number to a double.
			@Override
			public long getValueAsLong() {
				long rounded = parser.getValueAsLong();
				return (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT)) ? parser.getDecimalValue().longValueExact()
						: rounded;
			}

		}, context);
	}

	private void refuseFraction(JsonParser parser, DeserializationContext context) {
		if (parser.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && WholeNumbers.hasFraction(parser.getDecimalValue())) {
			context.reportInputMismatch(this, WholeNumbers.REFUSAL);
		}
	}

}
