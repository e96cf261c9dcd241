package dev.workhorse.docs;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import org.springframework.web.util.HtmlUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Holds the examples in the Javadoc to code that is compiled and run. White space does
 * not count.
 */
class JavadocExamplesTests {

	private static final String COMPILED = "workhorse-spring-boot-starter-test/src/test/java/dev/workhorse/docs/javadoc";

	private static final Pattern EXAMPLE = Pattern.compile("(?s)<pre class=\"code\">(.*?)</pre>");

	@Test
	void eachExampleIsPartOfACompiledSource() {
		List<String> examples = Stream
			.of("workhorse-core", "workhorse-spring-boot-autoconfigure", "workhorse-spring-boot-starter-test")
			.flatMap((module) -> examplesIn(sources(module + "/src/main/java")))
			.toList();
		String compiled = withoutWhiteSpace(sources(COMPILED));
		assertThat(examples).isNotEmpty();
		assertThat(examples).filteredOn((example) -> !compiled.contains(withoutWhiteSpace(example)))
			.as("examples that are not in %s", COMPILED)
			.isEmpty();
	}

	private static Stream<String> examplesIn(String source) {
		return EXAMPLE.matcher(source)
			.results()
			.map((example) -> HtmlUtils.htmlUnescape(example.group(1).replaceAll("(?m)^\\s*\\*", "")));
	}

	private static String sources(String directory) {
		return Book.find(directory, ".java").stream().map(Book::read).collect(Collectors.joining());
	}

	private static String withoutWhiteSpace(String code) {
		return code.replaceAll("\\s", "");
	}

}
