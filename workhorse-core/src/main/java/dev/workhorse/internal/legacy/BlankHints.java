package dev.workhorse.internal.legacy;

import java.util.Map;

/**
 * Translates hints for nodes of schema versions 1 and 2. They neither send nor read a
 * hint's kind. For them, the text after the sender is a queue name, or white space that
 * stands for a kind.
 * <p>
 * Remove this class when the support for nodes of schema version 2 ends.
 */
public final class BlankHints {

	/** The text of an echo, which those nodes ignore. */
	private static final String IGNORED = " ";

	private static final Map<String, String> TEXTS = Map.of("events", "", "echo", IGNORED, "recall", "  ", "signal",
			"\t", "change", "\n");

	private BlankHints() {
	}

	public static String textOf(String kind) {
		return TEXTS.getOrDefault(kind, IGNORED);
	}

	public static String kindOf(String text) {
		return TEXTS.keySet().stream().filter((kind) -> textOf(kind).equals(text)).findFirst().orElse("ready");
	}

}
