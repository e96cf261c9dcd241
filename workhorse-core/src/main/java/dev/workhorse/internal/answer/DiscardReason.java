package dev.workhorse.internal.answer;

import dev.workhorse.PrintableText;
import org.jspecify.annotations.Nullable;

/**
 * Why a handler discards an answer.
 *
 * @param text for the timeline, which is not masked, so it repeats nothing typed
 * @param message what the application's code said, which is masked like an error message
 */
public record DiscardReason(String text, @Nullable String message) {

	private static final int MAX_LENGTH = 2_000;

	public DiscardReason {
		text = storable(text);
		message = (message != null) ? storable(message) : null;
	}

	private static String storable(String text) {
		String printable = PrintableText.of(text);
		return (printable.codePointCount(0, printable.length()) > MAX_LENGTH)
				? printable.substring(0, printable.offsetByCodePoints(0, MAX_LENGTH)) + "…" : printable;
	}

}
