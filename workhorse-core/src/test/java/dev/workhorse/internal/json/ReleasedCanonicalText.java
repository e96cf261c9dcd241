package dev.workhorse.internal.json;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.fasterxml.jackson.core.JsonToken;
import org.jspecify.annotations.Nullable;

/**
 * The canonical form as the releases compute it, which stored fingerprints depend on.
 * Never change it.
 */
final class ReleasedCanonicalText {

	private static final HexFormat HEX = HexFormat.of();

	private final StringBuilder text;

	private ReleasedCanonicalText(int length) {
		this.text = new StringBuilder(length);
	}

	/**
	 * Read a value and write it in canonical form.
	 * @param tokens the text, of which nothing has been read
	 * @param length about how long the form is
	 */
	static String of(CheckedTokens tokens, int length) throws IOException {
		ReleasedCanonicalText canonical = new ReleasedCanonicalText(length);
		canonical.write(read(tokens, tokens.next()));
		return canonical.text.toString();
	}

	private static @Nullable Object read(CheckedTokens tokens, JsonToken token) throws IOException {
		return switch (token) {
			case START_OBJECT -> readObject(tokens);
			case START_ARRAY -> readArray(tokens);
			case VALUE_STRING -> tokens.text();
			case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> new BigDecimal(tokens.text());
			case VALUE_NULL -> null;
			default -> token == JsonToken.VALUE_TRUE;
		};
	}

	private static Map<String, @Nullable Object> readObject(CheckedTokens tokens) throws IOException {
		// the last of duplicate members counts, as in jsonb
		Map<String, @Nullable Object> members = new TreeMap<>();
		while (tokens.next() == JsonToken.FIELD_NAME) {
			members.put(tokens.text(), read(tokens, tokens.next()));
		}
		return members;
	}

	private static List<@Nullable Object> readArray(CheckedTokens tokens) throws IOException {
		List<@Nullable Object> elements = new ArrayList<>();
		for (JsonToken token = tokens.next(); token != JsonToken.END_ARRAY; token = tokens.next()) {
			elements.add(read(tokens, token));
		}
		return elements;
	}

	private void write(@Nullable Object value) {
		if (value instanceof Map<?, ?> members) {
			String before = "{";
			for (Map.Entry<?, ?> member : members.entrySet()) {
				this.text.append(before);
				quote((String) member.getKey());
				this.text.append(':');
				write(member.getValue());
				before = ",";
			}
			this.text.append((members.isEmpty()) ? "{}" : "}");
		}
		else if (value instanceof List<?> elements) {
			String before = "[";
			for (Object element : elements) {
				this.text.append(before);
				write(element);
				before = ",";
			}
			this.text.append((elements.isEmpty()) ? "[]" : "]");
		}
		else if (value instanceof String string) {
			quote(string);
		}
		else {
			this.text.append((value instanceof BigDecimal number) ? spell(number) : value);
		}
	}

	/**
	 * Spell a number by its value: its digits without trailing zeros, and an exponent.
	 */
	private static String spell(BigDecimal number) {
		BigDecimal shortest = number.stripTrailingZeros();
		return shortest.unscaledValue() + ((shortest.scale() != 0) ? "e" + -shortest.scale() : "");
	}

	/**
	 * Write a string with the fewest escapes: quote, backslash and control characters.
	 */
	private void quote(String value) {
		this.text.append('"');
		int written = 0;
		for (int i = 0; i < value.length(); i++) {
			char character = value.charAt(i);
			if (character < ' ' || character == '"' || character == '\\') {
				String escape = (character < ' ') ? "\\u" + HEX.toHexDigits(character) : "\\" + character;
				this.text.append(value, written, i).append(escape);
				written = i + 1;
			}
		}
		this.text.append(value.substring(written)).append('"');
	}

}
