package dev.workhorse.internal.answer;

import dev.workhorse.internal.api.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a handler discards the payload of a signal.
 *
 * @param text the text for the job's timeline; operators see it without masking of
 * sensitive data, so it quotes nothing from the payload
 * @param message the message from the application's code, which is masked like an error
 * message
 */
public record DiscardReason(String text, @Nullable String message) {

	private static final int MAX_LENGTH = 2_000;

	public DiscardReason {
		text = escapeAndTruncate(text);
		message = (message != null) ? escapeAndTruncate(message) : null;
	}

	private static String escapeAndTruncate(String text) {
		String printable = PrintableText.of(text);
		return (printable.codePointCount(0, printable.length()) > MAX_LENGTH)
				? printable.substring(0, printable.offsetByCodePoints(0, MAX_LENGTH)) + "…" : printable;
	}

}
