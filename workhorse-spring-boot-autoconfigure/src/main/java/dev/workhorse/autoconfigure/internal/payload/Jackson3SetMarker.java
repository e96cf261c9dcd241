package dev.workhorse.autoconfigure.internal.payload;

import java.util.Set;

import dev.workhorse.payload.PayloadCodec;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.JsonGeneratorDelegate;

/**
 * A JSON generator that writes {@link PayloadCodec#SET_MARKER} as the first element of
 * each {@link Set}, so that sets can be compared regardless of their order.
 */
final class Jackson3SetMarker extends JsonGeneratorDelegate {

	Jackson3SetMarker(JsonGenerator generator) {
		super(generator, false);
	}

	@Override
	public JsonGenerator writeStartArray(@Nullable Object value) {
		super.writeStartArray(value);
		if (value instanceof Set) {
			writeString(PayloadCodec.SET_MARKER);
		}
		return this;
	}

	@Override
	public JsonGenerator writeStartArray(@Nullable Object value, int size) {
		return writeStartArray(value);
	}

}
