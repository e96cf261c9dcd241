package dev.workhorse.autoconfigure.internal.golive;

import java.util.List;
import java.util.stream.Stream;

/**
 * An instruction for the user.
 *
 * @param text the whole instruction
 * @param snippets the parts of the text that can be copied as they are
 */
record Fix(String text, List<String> snippets) {

	/**
	 * Create an instruction.
	 * @param template its text, with {@code %s} for each snippet
	 */
	@SuppressWarnings("AnnotateFormatMethod")
	static Fix of(String template, String... snippets) {
		return new Fix(template.formatted((Object[]) snippets), List.of(snippets));
	}

	Fix and(Fix next) {
		return new Fix(this.text + " " + next.text,
				Stream.concat(this.snippets.stream(), next.snippets.stream()).toList());
	}

}
