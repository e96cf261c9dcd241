package dev.workhorse.internal.api;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Escapes control characters in caller-supplied text, so that a key or name cannot forge
 * a log line.
 * <p>
 * Applications do not need this class. It is public so that Workhorse's packages can
 * share it.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone rejects @hidden on a type
public final class PrintableText {

	/**
	 * Matches control characters, Unicode line and paragraph separators, and the
	 * characters that change the direction of text.
	 */
	private static final Pattern CONTROL_CHARACTERS = Pattern
		.compile("[\\p{Cc}\\x{2028}-\\x{202E}\\x{2066}-\\x{2069}]");

	private PrintableText() {
	}

	/**
	 * Escape line breaks and all other characters that control how text is shown.
	 * @param text the text
	 * @return the text on one line, with escapes such as {@code \n} and {@code \u001b}
	 */
	public static String of(String text) {
		return CONTROL_CHARACTERS.matcher(text)
			.replaceAll((match) -> Matcher.quoteReplacement(escape(match.group().charAt(0))));
	}

	private static String escape(char character) {
		return switch (character) {
			case '\n' -> "\\n";
			case '\r' -> "\\r";
			case '\t' -> "\\t";
			default -> String.format(Locale.ROOT, "\\u%04x", (int) character);
		};
	}

}
