package dev.workhorse.internal.json;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.payload.PayloadCodec;
import dev.workhorse.payload.PayloadException;
import dev.workhorse.payload.internal.PayloadTooDeepException;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.TransientDataAccessResourceException;

/**
 * A writer that collects the JSON of a value, and aborts the serialization once the text
 * is far over its size limit. {@link JsonCanonicalizer} checks the exact size afterwards.
 */
public final class BoundedJson extends Writer {

	/**
	 * How far the text may exceed its limit before the serialization is aborted. Within
	 * this margin, the error message can state the exact size.
	 */
	private static final int OVERFLOW_MARGIN_CHARACTERS = 1024 * 1024;

	private final List<String> pieces = new ArrayList<>(1);

	private long remainingCharacters;

	/** Set if {@link CallMemory} has refused the heap that the JSON text needs. */
	private @Nullable TransientDataAccessResourceException memoryReservationFailure;

	private BoundedJson(int maxBytes) {
		this.remainingCharacters = (long) maxBytes + OVERFLOW_MARGIN_CHARACTERS;
	}

	/**
	 * Serialize a value, and throw as soon as its JSON is far over the size limit.
	 * @param field the name of the value in error messages
	 */
	public static String of(PayloadCodec codec, String field, @Nullable Object value, int maxBytes) {
		BoundedJson json = new BoundedJson(maxBytes);
		try {
			codec.writeTo(value, json);
			if (json.pieces.isEmpty()) {
				// Nothing was written, probably because a proxy of PayloadCodec does not
				// forward default methods.
				json.write(codec.write(value));
			}
		}
		catch (IOException ex) {
			json.throwIfTooLarge(field, maxBytes);
			throw new PayloadException("Cannot write the %s as JSON; check the PayloadCodec".formatted(field), ex);
		}
		catch (RuntimeException ex) {
			// A codec may wrap this writer's IOException in an unchecked exception.
			json.throwIfTooLarge(field, maxBytes);
			throw (ex instanceof PayloadTooDeepException tooDeep) ? tooDeepException(field, tooDeep) : ex;
		}
		return (json.pieces.size() == 1) ? json.pieces.get(0) : String.join("", json.pieces);
	}

	private static InvalidRequestException tooDeepException(String field, PayloadTooDeepException cause) {
		String bound = (cause.maxDepth().isPresent())
				? "JSON at most %,d levels deep"
					.formatted(Math.min(cause.maxDepth().getAsInt(), JsonCanonicalizer.MAX_DEPTH))
				: "no deeper than its PayloadCodec allows";
		InvalidRequestException invalid = new InvalidRequestException(field, bound,
				"nested deeper, or containing itself");
		invalid.initCause(cause);
		return invalid;
	}

	public static long utf8Length(String text) {
		long bytes = 0;
		for (int i = 0; i < text.length(); i++) {
			char character = text.charAt(i);
			// Each half of a surrogate pair counts as two bytes, so the pair counts as
			// four.
			bytes += (character < 0x80) ? 1 : (character < 0x800 || Character.isSurrogate(character)) ? 2 : 3;
		}
		return bytes;
	}

	private void throwIfTooLarge(String field, int maxBytes) {
		if (this.memoryReservationFailure != null) {
			throw this.memoryReservationFailure;
		}
		if (this.remainingCharacters < 0) {
			throw new InvalidRequestException(field, "at most %,d bytes of JSON".formatted(maxBytes),
					"more than %,d bytes".formatted((long) maxBytes + OVERFLOW_MARGIN_CHARACTERS));
		}
	}

	@Override
	public void write(char[] text, int offset, int length) throws IOException {
		reserveCharacters(length);
		this.pieces.add(new String(text, offset, length));
	}

	@Override
	public void write(String text, int offset, int length) throws IOException {
		reserveCharacters(length);
		this.pieces.add(text.substring(offset, offset + length));
	}

	private void reserveCharacters(int length) throws IOException {
		this.remainingCharacters -= length;
		if (this.remainingCharacters < 0) {
			throw new IOException("The JSON is too long");
		}
		try {
			CallMemory.add(length);
		}
		catch (TransientDataAccessResourceException ex) {
			this.memoryReservationFailure = ex;
			throw new IOException("No memory for the JSON", ex);
		}
	}

	@Override
	public void flush() {
	}

	@Override
	public void close() {
	}

}
