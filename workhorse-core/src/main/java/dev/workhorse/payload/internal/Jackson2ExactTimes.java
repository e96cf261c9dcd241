package dev.workhorse.payload.internal;

import java.io.IOException;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the {@link ExactTimes} with Jackson 2.
 */
final class Jackson2ExactTimes extends DelegatingDeserializer {

	private final Class<?> type;

	Jackson2ExactTimes(JsonDeserializer<?> plain, Class<?> type) {
		super(plain);
		this.type = type;
	}

	@Override
	protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> plain) {
		return new Jackson2ExactTimes(plain, this.type);
	}

	@Override
	public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
		if (!parser.hasToken(JsonToken.VALUE_STRING)) {
			return super.deserialize(parser, context);
		}
		String text = parser.getText();
		try {
			return ExactTimes.complete(super.deserialize(parser, context), text);
		}
		catch (JsonMappingException ex) {
			Object time = ExactTimes.read(this.type, text);
			if (time == null) {
				throw ex;
			}
			return time;
		}
	}

}
