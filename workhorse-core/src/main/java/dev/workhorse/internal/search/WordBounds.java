package dev.workhorse.internal.search;

/**
 * Decides whether a text that was found in a longer one stands on its own there. White
 * space has been folded to single spaces.
 */
enum WordBounds {

	/** For lists: {@code 4711} is in {@code order-4711}, but not in {@code 14711}. */
	LOOSE {

		@Override
		boolean enclose(String text, int start, int end) {
			return !splitsWord(text, start) && !splitsWord(text, end);
		}

	},

	/**
	 * For erasures: {@code customer:7} is in {@code for (customer:7).}, but not in
	 * {@code customer:7.1} or {@code old-customer:7}.
	 */
	EXACT {

		@Override
		boolean enclose(String text, int start, int end) {
			int before = start - 1;
			while (before >= 0 && isQuote(text.charAt(before))) {
				before--;
			}
			int after = end;
			while (after < text.length()
					&& (isQuote(text.charAt(after)) || FINAL_MARKS.indexOf(text.charAt(after)) >= 0)) {
				after++;
			}
			return separates(text, before) && separates(text, after);
		}

	};

	private static final String SEPARATORS = " \",;<>|，、；。";

	private static final String FINAL_MARKS = ".!?:…！？";

	abstract boolean enclose(String text, int start, int end);

	private static boolean splitsWord(String text, int index) {
		return index > 0 && index < text.length() && Character.isLetterOrDigit(text.codePointBefore(index))
				&& Character.isLetterOrDigit(text.codePointAt(index));
	}

	// These count only at the edge of a word, because a name may have an apostrophe.
	private static boolean isQuote(char character) {
		int type = Character.getType(character);
		return character == '\'' || character == '`' || type == Character.INITIAL_QUOTE_PUNCTUATION
				|| type == Character.FINAL_QUOTE_PUNCTUATION;
	}

	private static boolean separates(String text, int index) {
		if (index < 0 || index >= text.length()) {
			return true;
		}
		char character = text.charAt(index);
		int type = Character.getType(character);
		return SEPARATORS.indexOf(character) >= 0 || type == Character.START_PUNCTUATION
				|| type == Character.END_PUNCTUATION;
	}

}
