package dev.workhorse.internal.json;

import java.io.IOException;
import java.io.UncheckedIOException;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonToken;
import dev.workhorse.InvalidRequestException;

/**
 * Refuses JSON that {@code jsonb} cannot store, naming the position, and converts JSON to
 * the canonical form {@code v1}. That form ignores member order and white space, keeps
 * array order, and writes equal numbers alike. It must never change, because stored
 * fingerprints depend on it. The application's Jackson configuration does not affect it.
 */
public final class JsonCanonicalizer {

	/**
	 * The max nesting depth of objects and arrays.
	 */
	public static final int MAX_DEPTH = 1_000;

	private final String fieldNameInErrors;

	private final int maxBytes;

	/**
	 * Create a canonicalizer.
	 * @param fieldNameInErrors the name of the JSON in messages: {@code payload} or
	 * {@code result}
	 * @param maxBytes the max UTF-8 bytes of JSON text, with numbers counted in the plain
	 * notation that PostgreSQL returns
	 */
	public JsonCanonicalizer(String fieldNameInErrors, int maxBytes) {
		this.fieldNameInErrors = fieldNameInErrors;
		this.maxBytes = maxBytes;
	}

	/**
	 * Validate JSON text. This is much cheaper than {@link #canonical}.
	 * @param json the text
	 * @throws InvalidRequestException if PostgreSQL cannot store the JSON, or it is too
	 * large
	 */
	public void check(String json) {
		try (CheckedTokens tokens = new CheckedTokens(this.fieldNameInErrors, json, this.maxBytes)) {
			skipValue(tokens);
			tokens.checkEndOfInput();
		}
		catch (IOException ex) {
			throw toUncheckedException(ex);
		}
	}

	/**
	 * Validate JSON text and convert it to its canonical form.
	 * @param json the text
	 * @return the canonical form
	 * @throws InvalidRequestException if PostgreSQL cannot store the JSON, or it is too
	 * large
	 */
	public String canonical(String json) {
		try (CheckedTokens tokens = new CheckedTokens(this.fieldNameInErrors, json, this.maxBytes)) {
			String text = CanonicalText.of(tokens, json.length());
			tokens.checkEndOfInput();
			return text;
		}
		catch (IOException ex) {
			throw toUncheckedException(ex);
		}
	}

	private static void skipValue(CheckedTokens tokens) throws IOException {
		int depth = 0;
		do {
			JsonToken token = tokens.next();
			depth += (token.isStructStart()) ? 1 : (token.isStructEnd()) ? -1 : 0;
		}
		while (depth > 0);
	}

	private RuntimeException toUncheckedException(IOException failure) {
		if (failure instanceof JacksonException ex) {
			return new InvalidRequestException(this.fieldNameInErrors,
					"valid JSON at most %,d levels deep".formatted(MAX_DEPTH), ex.getOriginalMessage());
		}
		return new UncheckedIOException(failure);
	}

}
