package dev.workhorse.internal.json;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

import com.fasterxml.jackson.core.JsonToken;
import dev.workhorse.internal.json.ChainedText.Piece;

/**
 * Converts JSON tokens to canonical text in one pass, without building a tree. Each
 * member of an object is written as pieces of a {@link ChainedText}, which are sorted by
 * member name when the object ends.
 */
final class CanonicalText {

	private static final HexFormat HEX = HexFormat.of();

	private static final Comparator<Member> BY_NAME = (one, other) -> one.name().compareTo(other.name());

	private final CheckedTokens tokens;

	private final ChainedText text;

	private CanonicalText(CheckedTokens tokens, int length) {
		this.tokens = tokens;
		this.text = new ChainedText(length);
	}

	/**
	 * Read a value and write it in canonical form.
	 * @param tokens the tokens, none of which has been read yet
	 * @param length the estimated length of the result
	 */
	static String of(CheckedTokens tokens, int length) throws IOException {
		CanonicalText canonical = new CanonicalText(tokens, length);
		canonical.write(tokens.next());
		return canonical.text.join();
	}

	private void write(JsonToken token) throws IOException {
		switch (token) {
			case START_OBJECT -> writeObject();
			case START_ARRAY -> writeArray();
			case VALUE_STRING -> writeQuotedString(this.tokens.characters());
			case VALUE_NUMBER_INT -> writeInteger(this.tokens.characters());
			case VALUE_NUMBER_FLOAT -> this.text.append(canonicalNumber(new BigDecimal(this.tokens.text())));
			default -> this.text.append(token.asString());
		}
	}

	private void writeObject() throws IOException {
		Piece before = this.text.current();
		List<Member> members = new ArrayList<>();
		while (this.tokens.next() == JsonToken.FIELD_NAME) {
			String name = this.tokens.text();
			Piece first = this.text.startNewPiece();
			this.text.append(',');
			writeQuotedString(this.tokens.characters());
			this.text.append(':');
			write(this.tokens.next());
			members.add(new Member(name, first, this.text.current()));
		}
		if (members.isEmpty()) {
			this.text.append("{}");
			return;
		}
		Piece after = this.text.startNewPiece();
		this.text.append('}');
		chainByName(before, members).continueWith(after);
		this.text.replaceCharacterAfter(before, '{');
	}

	/**
	 * Link the members' pieces in the order of their names. If a name occurs twice, the
	 * last member wins, as in {@code jsonb}.
	 * @return the last piece of the chain
	 */
	private static Piece chainByName(Piece before, List<Member> members) {
		members.sort(BY_NAME);
		Piece last = before;
		for (int i = 0; i < members.size(); i++) {
			Member member = members.get(i);
			if (i + 1 == members.size() || !member.name().equals(members.get(i + 1).name())) {
				last.continueWith(member.first());
				last = member.last();
			}
		}
		return last;
	}

	private void writeArray() throws IOException {
		this.text.append('[');
		JsonToken token = this.tokens.next();
		while (token != JsonToken.END_ARRAY) {
			write(token);
			token = this.tokens.next();
			if (token != JsonToken.END_ARRAY) {
				this.text.append(',');
			}
		}
		this.text.append(']');
	}

	/**
	 * Write an integer in the same form as {@link #canonicalNumber}, but without parsing
	 * it.
	 */
	private void writeInteger(CharBuffer digits) {
		int end = digits.limit();
		while (end > digits.position() && digits.get(end - 1) == '0') {
			end--;
		}
		if (end == digits.position() || digits.get(end - 1) == '-') {
			this.text.append('0');
			return;
		}
		this.text.append(digits.array(), digits.position(), end);
		if (end < digits.limit()) {
			this.text.append("e" + (digits.limit() - end));
		}
	}

	/**
	 * Format a number so that equal values get equal text: the digits without trailing
	 * zeros, then an exponent.
	 */
	private static String canonicalNumber(BigDecimal number) {
		BigDecimal shortest = number.stripTrailingZeros();
		return shortest.unscaledValue() + ((shortest.scale() != 0) ? "e" + -shortest.scale() : "");
	}

	/**
	 * Write a string with the fewest escapes: quote, backslash and control characters.
	 */
	private void writeQuotedString(CharBuffer value) {
		char[] characters = value.array();
		int written = value.position();
		int end = value.limit();
		this.text.append('"');
		for (int i = written; i < end; i++) {
			char character = characters[i];
			if (character < ' ' || character == '"' || character == '\\') {
				this.text.append(characters, written, i);
				this.text.append((character < ' ') ? "\\u" + HEX.toHexDigits(character) : "\\" + character);
				written = i + 1;
			}
		}
		this.text.append(characters, written, end);
		this.text.append('"');
	}

	private record Member(String name, Piece first, Piece last) {

	}

}
