package dev.workhorse.internal.json;

import java.io.IOException;
import java.io.UncheckedIOException;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonToken;
import dev.workhorse.InvalidRequestException;

/**
 * Refuses JSON that {@code jsonb} cannot carry, naming the place, and brings it into the
 * canonical form {@code v1}. Member order and white space do not count, array order does,
 * numbers count by value. The form is fixed for ever: fingerprints in the database depend
 * on it, and on nothing of how Jackson is configured elsewhere.
 */
public final class JsonCanonicalizer {

	/** Deepest nesting of objects and arrays. */
	public static final int MAX_DEPTH = 1_000;

	private final String field;

	private final int maxBytes;

	/**
	 * Create a canonicalizer.
	 * @param field what the JSON is, for messages: {@code payload} or {@code result}
	 * @param maxBytes the most UTF-8 bytes of JSON text, numbers counted in plain
	 * notation as PostgreSQL gives them back
	 */
	public JsonCanonicalizer(String field, int maxBytes) {
		this.field = field;
		this.maxBytes = maxBytes;
	}

	/**
	 * Check a text. Costs a fraction of {@link #canonical}.
	 * @param json the text
	 * @throws InvalidRequestException if PostgreSQL cannot carry it, or it is too large
	 */
	public void check(String json) {
		try (CheckedTokens tokens = new CheckedTokens(this.field, json, this.maxBytes)) {
			skip(tokens);
			tokens.end();
		}
		catch (IOException ex) {
			throw translate(ex);
		}
	}

	/**
	 * Check a text and bring it into its canonical form.
	 * @param json the text
	 * @return the canonical form
	 * @throws InvalidRequestException if PostgreSQL cannot carry it, or it is too large
	 */
	public String canonical(String json) {
		try (CheckedTokens tokens = new CheckedTokens(this.field, json, this.maxBytes)) {
			String text = CanonicalText.of(tokens, json.length());
			tokens.end();
			return text;
		}
		catch (IOException ex) {
			throw translate(ex);
		}
	}

	private static void skip(CheckedTokens tokens) throws IOException {
		int depth = 0;
		do {
			JsonToken token = tokens.next();
			depth += (token.isStructStart()) ? 1 : (token.isStructEnd()) ? -1 : 0;
		}
		while (depth > 0);
	}

	private RuntimeException translate(IOException failure) {
		if (failure instanceof JacksonException ex) {
			return new InvalidRequestException(this.field, "valid JSON at most %,d levels deep".formatted(MAX_DEPTH),
					ex.getOriginalMessage());
		}
		return new UncheckedIOException(failure);
	}

}
