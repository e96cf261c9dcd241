package dev.workhorse.internal.json;

import java.util.Arrays;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * A text buffer that can be cut into pieces, which can then be linked in another order.
 * Characters are copied only in the final {@link #join}, so reordering deeply nested JSON
 * costs nothing extra.
 */
final class ChainedText {

	private final Piece first = new Piece(0);

	private Piece current = this.first;

	private char[] characters;

	private int length;

	ChainedText(int capacity) {
		this.characters = new char[capacity];
	}

	void append(char character) {
		ensureRoomFor(1);
		this.characters[this.length++] = character;
	}

	void append(char[] source, int start, int end) {
		ensureRoomFor(end - start);
		System.arraycopy(source, start, this.characters, this.length, end - start);
		this.length += end - start;
	}

	void append(String source) {
		ensureRoomFor(source.length());
		source.getChars(0, source.length(), this.characters, this.length);
		this.length += source.length();
	}

	private void ensureRoomFor(int count) {
		if (this.length + count > this.characters.length) {
			this.characters = Arrays.copyOf(this.characters, this.length + this.length / 2 + count);
		}
	}

	/**
	 * Return the piece that is being written.
	 */
	Piece current() {
		return this.current;
	}

	/**
	 * End the current piece and start a new one. The caller must link the new piece into
	 * the chain.
	 * @return the next piece
	 */
	Piece startNewPiece() {
		this.current.end = this.length;
		this.current = new Piece(this.length);
		return this.current;
	}

	void replaceCharacterAfter(Piece piece, char character) {
		this.characters[Objects.requireNonNull(piece.next).start] = character;
	}

	/**
	 * Concatenate the pieces in the order in which they are linked.
	 */
	String join() {
		this.current.end = this.length;
		char[] joined = new char[this.length];
		int filled = 0;
		for (Piece piece = this.first; piece != null; piece = piece.next) {
			System.arraycopy(this.characters, piece.start, joined, filled, piece.end - piece.start);
			filled += piece.end - piece.start;
		}
		return new String(joined, 0, filled);
	}

	/**
	 * A range of characters in the buffer, with a link to the range that follows it.
	 */
	static final class Piece {

		private final int start;

		private int end;

		private @Nullable Piece next;

		private Piece(int start) {
			this.start = start;
		}

		void continueWith(Piece piece) {
			this.next = piece;
		}

	}

}
