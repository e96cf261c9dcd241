package dev.workhorse.internal.legacy;

import java.util.Map;

/**
 * Translates wake-up notifications for nodes of schema versions 1 and 2. Those nodes
 * neither send nor read a notification's kind. They expect the text after the sender to
 * be a queue name, or white space that encodes the kind.
 * <p>
 * Remove this class when the support for nodes of schema version 2 ends.
 */
public final class LegacyWakeUpTexts {

	/**
	 * A text that nodes of schema versions 1 and 2 ignore. Used for the notifications
	 * that a node sends to itself as a test (echoes), and for kinds of notification that
	 * those nodes do not know.
	 */
	private static final String TEXT_IGNORED_BY_OLD_NODES = " ";

	private static final Map<String, String> LEGACY_TEXT_BY_KIND = Map.of("events", "", "echo",
			TEXT_IGNORED_BY_OLD_NODES, "recall", "  ", "signal", "\t", "change", "\n");

	private LegacyWakeUpTexts() {
	}

	public static String textOf(String kind) {
		return LEGACY_TEXT_BY_KIND.getOrDefault(kind, TEXT_IGNORED_BY_OLD_NODES);
	}

	public static String kindOf(String text) {
		return LEGACY_TEXT_BY_KIND.keySet()
			.stream()
			.filter((kind) -> textOf(kind).equals(text))
			.findFirst()
			.orElse("ready");
	}

}
