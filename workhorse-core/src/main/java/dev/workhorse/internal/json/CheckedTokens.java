package dev.workhorse.internal.json;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.CharBuffer;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import dev.workhorse.InvalidRequestException;
import dev.workhorse.internal.api.Bounds;

/**
 * Reads the tokens of one JSON text, and refuses any token that {@code jsonb} cannot
 * store, naming its position. Strings and numbers are inspected only if they could be
 * invalid.
 */
final class CheckedTokens implements AutoCloseable {

	static final JsonFactory FACTORY = JsonFactory.builder()
		.enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
		.streamReadConstraints(StreamReadConstraints.builder()
			.maxNestingDepth(JsonCanonicalizer.MAX_DEPTH)
			.maxNumberLength(Integer.MAX_VALUE)
			.maxStringLength(Integer.MAX_VALUE)
			.maxNameLength(Integer.MAX_VALUE)
			.build())
		.build();

	/**
	 * The max digits of a number in plain notation. JSON parsers refuse longer numbers by
	 * default.
	 */
	private static final int MAX_DIGITS = 1_000;

	/**
	 * The max length of a number's text: {@link #MAX_DIGITS} plus room for a sign, a
	 * point and an exponent.
	 */
	private static final int MAX_NUMBER_LENGTH = MAX_DIGITS + 20;

	private final String fieldNameInErrors;

	private final JsonParser parser;

	private final boolean hasUnpairedSurrogate;

	/**
	 * Whether strings must be inspected, because the JSON may contain NUL or an unpaired
	 * surrogate, literally or as an escape.
	 */
	private final boolean mayHaveInvalidCharacters;

	private final int maxBytes;

	/**
	 * The size of the JSON as {@code jsonb} returns it, with numbers expanded to plain
	 * notation.
	 */
	private long jsonbSizeBytes;

	CheckedTokens(String fieldNameInErrors, String json, int maxBytes) throws IOException {
		this.fieldNameInErrors = fieldNameInErrors;
		this.maxBytes = maxBytes;
		this.jsonbSizeBytes = BoundedJson.utf8Length(json);
		checkSize();
		this.parser = FACTORY.createParser(json);
		boolean ascii = this.jsonbSizeBytes == json.length();
		this.hasUnpairedSurrogate = !ascii && Bounds.unpairedSurrogate(json) >= 0;
		this.mayHaveInvalidCharacters = this.hasUnpairedSurrogate || json.contains("\\u");
	}

	/**
	 * Read and check the next token. Throws if the text has ended.
	 */
	JsonToken next() throws IOException {
		JsonToken token = this.parser.nextToken();
		if (token == null) {
			throw invalidJsonException("one JSON value", "empty");
		}
		if (token.isNumeric()) {
			checkNumber(token);
		}
		else if (this.mayHaveInvalidCharacters && (token == JsonToken.VALUE_STRING || token == JsonToken.FIELD_NAME)) {
			checkText(this.parser.getText());
		}
		return token;
	}

	/**
	 * Check that the JSON is within its size limit, and that no text follows the value.
	 */
	void checkEndOfInput() throws IOException {
		checkSize();
		if (this.parser.nextToken() != null) {
			throw invalidJsonException("one JSON value", "followed by more text");
		}
		if (this.hasUnpairedSurrogate) {
			throw invalidJsonException("JSON without unpaired surrogates", "text with a half-escaped surrogate pair");
		}
	}

	/**
	 * Return the text of the current token: a member name, a string, or a number as it is
	 * written.
	 */
	String text() throws IOException {
		return this.parser.getText();
	}

	/**
	 * The characters of {@link #text()} without a copy, valid until the next token.
	 */
	CharBuffer characters() throws IOException {
		return CharBuffer.wrap(this.parser.getTextCharacters(), this.parser.getTextOffset(),
				this.parser.getTextLength());
	}

	private void checkSize() {
		if (this.jsonbSizeBytes > this.maxBytes) {
			throw invalidJsonException("at most %,d bytes of JSON".formatted(this.maxBytes),
					"%,d bytes".formatted(this.jsonbSizeBytes));
		}
	}

	private void checkNumber(JsonToken token) throws IOException {
		int length = this.parser.getTextLength();
		if (token == JsonToken.VALUE_NUMBER_INT && length <= MAX_DIGITS) {
			return;
		}
		if (this.parser.isNaN()) {
			throw invalidAtCurrentPosition("JSON", this.parser.getText());
		}
		long digits = (length <= MAX_NUMBER_LENGTH) ? digitsInPlainNotation(this.parser.getText()) : length;
		if (digits > MAX_DIGITS) {
			throw invalidAtCurrentPosition(
					"JSON with numbers of at most %,d digits in plain notation".formatted(MAX_DIGITS),
					"a longer number");
		}
		this.jsonbSizeBytes += Math.max(0, digits - length);
	}

	private static long digitsInPlainNotation(String text) {
		try {
			BigDecimal number = new BigDecimal(text);
			return Math.max(1L, (long) number.precision() - number.scale()) + Math.max(0, number.scale());
		}
		catch (NumberFormatException ex) {
			// The exponent is too large for BigDecimal, so the number exceeds any limit.
			return Long.MAX_VALUE;
		}
	}

	private void checkText(String text) {
		if (text.indexOf('\0') >= 0) {
			throw invalidAtCurrentPosition("JSON without NUL characters", "text with a NUL character");
		}
		if (Bounds.unpairedSurrogate(text) >= 0) {
			throw invalidAtCurrentPosition("JSON without unpaired surrogates", "text with an unpaired surrogate");
		}
	}

	private InvalidRequestException invalidAtCurrentPosition(String bound, String found) {
		String pointer = this.parser.getParsingContext().pathAsPointer().toString();
		return invalidJsonException(bound, found + ((pointer.isEmpty()) ? " at the root" : " at '" + pointer + "'"));
	}

	private InvalidRequestException invalidJsonException(String bound, String found) {
		return new InvalidRequestException(this.fieldNameInErrors, bound, found);
	}

	@Override
	public void close() throws IOException {
		this.parser.close();
	}

}
