package dev.workhorse.docs;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Holds the pages together: links lead somewhere, even those in messages and alerts, and
 * every page is listed in the table of contents or, if it is for contributors, in their
 * guide.
 */
class DocsPagesTests {

	private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");

	private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```|`[^`\\n]*`");

	private static final Pattern PACKAGE = Pattern.compile("(?m)^\\| `(dev\\.workhorse[a-z.]*)` \\| (.*) \\|$");

	private static final Pattern ADDRESS = Pattern.compile("docs/[\\w/-]+\\.md(#[\\w-]+)?");

	private static final Pattern QUOTED_HEADING = Pattern.compile("[“\"]([^“”\"]+)[”\"] in the manual's page (\\w+)");

	private static final String CONTENTS = "docs/README.md";

	private static final String ARCHITECTURE = "docs/architecture.md";

	private static final List<String> MODULES = List.of("workhorse-core", "workhorse-spring-boot-autoconfigure",
			"workhorse-spring-boot-starter-test");

	static Stream<String> pages() {
		return Book.pages().stream().map(Book::name);
	}

	@ParameterizedTest
	@MethodSource("pages")
	void relativeLinksLeadToPagesAndHeadings(String page) {
		Path file = Book.root().resolve(page);
		List<String> broken = links(Book.read(file)).stream().filter((link) -> !leadsSomewhere(file, link)).toList();
		assertThat(broken).isEmpty();
	}

	private static List<String> links(String page) {
		List<String> links = new ArrayList<>();
		Matcher link = LINK.matcher(withoutCode(page));
		while (link.find()) {
			if (!link.group(1).matches("[a-z]+:.*")) {
				links.add(link.group(1));
			}
		}
		return links;
	}

	private static String withoutCode(String page) {
		return CODE.matcher(page).replaceAll("");
	}

	private static boolean leadsSomewhere(Path from, String link) {
		String[] parts = link.split("#", 2);
		Path target = (parts[0].isEmpty()) ? from
				: Objects.requireNonNull(from.getParent()).resolve(parts[0]).normalize();
		return Files.exists(target) && (parts.length == 1 || anchors(target).contains(parts[1]));
	}

	private static List<String> anchors(Path page) {
		return Book.read(page)
			.lines()
			.filter((line) -> line.matches("#+ .*"))
			.map((line) -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
			.map((title) -> title.replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'))
			.toList();
	}

	@Test
	void addressesInTheProductLeadToPagesAndHeadings() {
		assertThat(mentionsInProduct(ADDRESS)).isNotEmpty()
			.filteredOn((mention) -> !leadsSomewhere(Book.root().resolve("README.md"), mention.match().group()))
			.isEmpty();
	}

	@Test
	void headingsThatMessagesQuoteExist() {
		assertThat(mentionsInProduct(QUOTED_HEADING)).isNotEmpty()
			.filteredOn((mention) -> !hasHeading(mention.match().group(2), mention.match().group(1)))
			.isEmpty();
	}

	private static boolean hasHeading(String pageTitle, String heading) {
		return Book.pages()
			.stream()
			.map(Book::read)
			.filter((page) -> page.startsWith("# " + pageTitle))
			.flatMap(String::lines)
			.anyMatch((line) -> line.matches("#+ " + Pattern.quote(heading)));
	}

	/**
	 * Search the main sources, which include the page's scripts, and the alerts.
	 */
	private static List<Mention> mentionsInProduct(Pattern pattern) {
		Stream<Path> sources = MODULES.stream()
			.flatMap((module) -> Book.find(module + "/src/main", "").stream())
			.filter((file) -> file.toString().matches(".*\\.(java|js|html|json|properties|sql)"));
		return Stream.concat(sources, Stream.of(Book.root().resolve("docs/operating/alerts.yml")))
			.flatMap((file) -> pattern.matcher(withJoinedLiterals(Book.read(file)))
				.results()
				.map((match) -> new Mention(file, match)))
			.toList();
	}

	private static String withJoinedLiterals(String source) {
		return source.replaceAll("\"\\s+\\+ \"", "").replace("\\\"", "\"");
	}

	@Test
	void everyPageIsListedForItsReaders() {
		List<String> pages = Book.find("docs", ".md").stream().map(Book::name).toList();
		assertThat(pages).filteredOn((page) -> !page.equals(CONTENTS))
			.allSatisfy((page) -> assertThat(pagesLinkedFrom(listOf(page))).as(listOf(page)).contains(page));
	}

	private static String listOf(String page) {
		if (page.startsWith("docs/decisions/")) {
			return ARCHITECTURE;
		}
		return (page.equals(ARCHITECTURE) || page.startsWith("docs/contributing/")) ? "CONTRIBUTING.md" : CONTENTS;
	}

	private static List<String> pagesLinkedFrom(String page) {
		Path file = Book.root().resolve(page);
		return links(Book.read(file)).stream().map((link) -> Book.name(file.resolveSibling(link).normalize())).toList();
	}

	@Test
	void classesAreInThePackagesThatAreNamed() {
		Matcher row = PACKAGE.matcher(Book.read(Book.root().resolve("docs/introduction.md")));
		assertThat(row.results()).isNotEmpty().allSatisfy((found) -> {
			String directory = "src/main/java/" + found.group(1).replace('.', '/');
			assertThat(found.group(2).replaceAll("[` ]", "").split(","))
				.allSatisfy((type) -> assertThat(MODULES).anyMatch((module) -> Files
					.exists(Book.root().resolve(module).resolve(directory).resolve(type + ".java"))));
		});
	}

	private record Mention(Path file, MatchResult match) {

		@Override
		public String toString() {
			return Book.name(this.file) + ": " + this.match.group();
		}

	}

}
