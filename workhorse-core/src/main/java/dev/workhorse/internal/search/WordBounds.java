package dev.workhorse.internal.search;

import java.lang.Character.UnicodeScript;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Decides whether a text that was found in a longer one consists of whole words there.
 * White space has been folded to single spaces.
 */
enum WordBounds {

	/**
	 * The rule for ordinary searches: the text {@code 4711} is found in
	 * {@code order-4711}, but not in {@code 14711}.
	 */
	LOOSE {

		@Override
		boolean isWholeWordMatch(String text, int start, int end) {
			return !splitsWord(text, start) && !splitsWord(text, end);
		}

		@Override
		boolean searchesJsonMemberName(String name) {
			return false;
		}

	},

	/**
	 * The rule that finds near matches, which an erasure of personal data lists but does
	 * not erase. It is like {@link #LOOSE}, but in a script without spaces, such as
	 * Chinese, a word may begin or end anywhere.
	 */
	WIDE {

		@Override
		boolean isWholeWordMatch(String text, int start, int end) {
			return isPossibleWordBoundary(text, start) && isPossibleWordBoundary(text, end);
		}

		@Override
		boolean searchesJsonMemberName(String name) {
			return true;
		}

	},

	/**
	 * The strict rule that selects jobs for an action that cannot be undone: the text
	 * {@code customer:7} is found in {@code for (customer:7).}, but not in
	 * {@code customer:7.1} or {@code old-customer:7}.
	 */
	EXACT {

		@Override
		boolean isWholeWordMatch(String text, int start, int end) {
			int before = start - 1;
			while (before >= 0 && isQuote(text.charAt(before))) {
				before--;
			}
			int after = end;
			while (after < text.length()
					&& (isQuote(text.charAt(after)) || TRAILING_PUNCTUATION.indexOf(text.charAt(after)) >= 0)) {
				after++;
			}
			return (isSeparatorAt(text, before) || isUnspacedScriptBesideAscii(text, before, start))
					&& (isSeparatorAt(text, after) || isUnspacedScriptBesideAscii(text, after, end - 1));
		}

		// Skip JSON member names that look like field names. Erasing the data of a person
		// called "Max" must not select every job whose payload has a field "max".
		@Override
		boolean searchesJsonMemberName(String name) {
			return !FIELD_NAME.matcher(name).matches();
		}

	};

	private static final String SEPARATORS = " \",;<>|，、；。：！？";

	private static final String TRAILING_PUNCTUATION = ".!?:…";

	private static final Pattern FIELD_NAME = Pattern.compile("[\\p{L}\\p{M}_$-]+");

	/**
	 * The scripts in which a word need not be followed by a space. Korean (Hangul) uses
	 * spaces, but is included because it attaches particles directly to a name.
	 */
	private static final Set<UnicodeScript> SCRIPTS_WITHOUT_SPACES = EnumSet.of(UnicodeScript.HAN,
			UnicodeScript.HIRAGANA, UnicodeScript.KATAKANA, UnicodeScript.HANGUL, UnicodeScript.THAI, UnicodeScript.LAO,
			UnicodeScript.KHMER, UnicodeScript.MYANMAR, UnicodeScript.TIBETAN);

	abstract boolean isWholeWordMatch(String text, int start, int end);

	/**
	 * Whether the name of a JSON member is compared too, since it may be the key of a
	 * map.
	 */
	abstract boolean searchesJsonMemberName(String name);

	private static boolean isPossibleWordBoundary(String text, int index) {
		return !splitsWord(text, index) || isInScriptWithoutSpaces(text.codePointBefore(index))
				|| isInScriptWithoutSpaces(text.codePointAt(index));
	}

	// A change from a script without spaces to ASCII is a word boundary. In Chinese text,
	// for example, an email address or a number has no spaces around it.
	private static boolean isUnspacedScriptBesideAscii(String text, int outside, int inside) {
		return isInScriptWithoutSpaces(text.charAt(outside)) && text.charAt(inside) <= '~';
	}

	private static boolean isInScriptWithoutSpaces(int character) {
		return SCRIPTS_WITHOUT_SPACES.contains(UnicodeScript.of(character));
	}

	private static boolean splitsWord(String text, int index) {
		return index > 0 && index < text.length() && Character.isLetterOrDigit(text.codePointBefore(index))
				&& Character.isLetterOrDigit(text.codePointAt(index));
	}

	// Quotation marks count as a word boundary only at the start or end of a word,
	// because a name such as O'Brien has an apostrophe inside it.
	private static boolean isQuote(char character) {
		int type = Character.getType(character);
		return character == '\'' || character == '`' || type == Character.INITIAL_QUOTE_PUNCTUATION
				|| type == Character.FINAL_QUOTE_PUNCTUATION;
	}

	private static boolean isSeparatorAt(String text, int index) {
		if (index < 0 || index >= text.length()) {
			return true;
		}
		char character = text.charAt(index);
		int type = Character.getType(character);
		return SEPARATORS.indexOf(character) >= 0 || type == Character.START_PUNCTUATION
				|| type == Character.END_PUNCTUATION;
	}

}
