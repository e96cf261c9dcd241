package dev.workhorse.docs.recipes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A page in {@code docs/operating}, or one of its sections.
 *
 * @param text the page, or a section from its heading to the next one
 */
record Recipe(String text) {

	static Recipe of(String page, String heading) {
		String text = ofPage(page).text();
		assertThat(text).contains("# " + heading + "\n");
		return new Recipe(text.split(Pattern.quote("# " + heading + "\n"), 2)[1].split("\n#{2,} ", 2)[0]);
	}

	static Recipe ofPage(String page) {
		try {
			return new Recipe(Files.readString(Path.of("../docs/operating", page)));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	List<String> blocks(String language) {
		return findAll("(?s)```" + language + "\n(.*?)```");
	}

	String block(String language) {
		return only(blocks(language));
	}

	/**
	 * Return the code within a sentence that begins like this.
	 */
	String inline(String beginning) {
		return only(findAll("`(" + Pattern.quote(beginning) + "[^`\n]*)`"));
	}

	List<String> findAll(String pattern) {
		return Pattern.compile(pattern).matcher(this.text).results().map((found) -> found.group(1)).toList();
	}

	private static String only(List<String> found) {
		assertThat(found).hasSize(1);
		return found.get(0);
	}

}
