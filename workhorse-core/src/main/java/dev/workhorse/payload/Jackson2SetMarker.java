package dev.workhorse.payload;

import java.io.IOException;
import java.util.Set;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import org.jspecify.annotations.Nullable;

/**
 * A JSON generator that writes {@link PayloadCodec#SET_MARKER} as the first element of
 * each {@link Set}, so that sets can be compared regardless of their order.
 */
final class Jackson2SetMarker extends JsonGeneratorDelegate {

	Jackson2SetMarker(JsonGenerator generator) {
		super(generator, false);
	}

	@Override
	public void writeStartArray(@Nullable Object value) throws IOException {
		super.writeStartArray(value);
		if (value instanceof Set) {
			writeString(PayloadCodec.SET_MARKER);
		}
	}

	@Override
	public void writeStartArray(@Nullable Object value, int size) throws IOException {
		writeStartArray(value);
	}

}
