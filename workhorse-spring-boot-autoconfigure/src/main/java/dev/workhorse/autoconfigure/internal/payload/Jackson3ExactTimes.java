package dev.workhorse.autoconfigure.internal.payload;

import dev.workhorse.payload.internal.ExactTimes;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * Reads the {@link ExactTimes} with Jackson 3.
 */
final class Jackson3ExactTimes extends DelegatingDeserializer {

	private final Class<?> type;

	Jackson3ExactTimes(ValueDeserializer<?> plain, Class<?> type) {
		super(plain);
		this.type = type;
	}

	@Override
	protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> plain) {
		return new Jackson3ExactTimes(plain, this.type);
	}

	@Override
	public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
		if (!parser.hasToken(JsonToken.VALUE_STRING)) {
			return super.deserialize(parser, context);
		}
		String text = parser.getString();
		try {
			return ExactTimes.complete(super.deserialize(parser, context), text);
		}
		catch (DatabindException ex) {
			Object time = ExactTimes.read(this.type, text);
			if (time == null) {
				throw ex;
			}
			return time;
		}
	}

}
