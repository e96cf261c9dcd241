package dev.workhorse.testsupport.releasing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code .ci/set-version} and {@code .ci/set-group}.
 */
@Tag(Kind.PROCESS)
class CoordinatesScriptTests {

	private static final String VERSION = "987.6.5-SNAPSHOT";

	private static final String GROUP = "io.github.some-owner";

	private static final String POM = """
			<groupId>%1$s</groupId>
			<artifactId>workhorse-parent</artifactId>
			<version>%2$s</version>
			<groupId>org.old</groupId>
			<artifactId>library</artifactId>
			<version>1.2.0</version>
			""";

	private static final String PAGE = """
			Add `%1$s:workhorse-core:%2$s`. Ours has the group
			`%1$s`. Since 1.2.0, the package `org.old` has `org.old.Queue`.
			Neither `net.org.old:workhorse-core:1.2.0-rc.1` nor `org-old:workhorse-core:1.2.01` is ours.
			| %2$s | the one that this manual describes | 5 | |
			| 1.2.0 | `abc` | 5 | |
			""";

	private Checkout checkout;

	@BeforeEach
	void createCheckout(@TempDir Path directory) {
		this.checkout = new Checkout(directory);
	}

	@Test
	void setsTheVersionEverywhereInThisCheckout() throws Exception {
		this.checkout.take(".");
		String snapshot = element("version").replace("-SNAPSHOT", "") + "-SNAPSHOT";
		this.checkout.succeed(".ci/set-version", VERSION);
		Map<String, String> files = this.checkout.read(".");
		assertThat(containing(files, snapshot)).isSubsetOf("CHANGELOG.md");
		assertThat(containing(files, VERSION)).containsAll(matching(files, "<artifactId>workhorse-parent<", "^\t+%s"))
			.contains("README.md", "docs/upgrade.md")
			.anyMatch((path) -> path.endsWith("/Release.java"));
	}

	@Test
	void setsTheGroupEverywhereInThisCheckout() throws Exception {
		this.checkout.take(".");
		String old = element("groupId");
		Map<String, String> before = this.checkout.read(".");
		this.checkout.succeed(".ci/set-group", GROUP);
		Map<String, String> files = this.checkout.read(".");
		assertThat(containing(files, old + "</groupId>")).isSubsetOf("CHANGELOG.md");
		assertThat(containing(files, old + ":workhorse")).isSubsetOf("CHANGELOG.md");
		assertThat(matching(files, old, "group(?<=\\bgroup)\\W+%s")).isSubsetOf("CHANGELOG.md");
		assertThat(matching(files, GROUP, "(package|import) %s")).isEmpty();
		this.checkout.succeed(".ci/set-group", old);
		files.putAll(this.checkout.read("."));
		assertThat(files.keySet()).filteredOn((path) -> !files.get(path).equals(before.get(path))).isEmpty();
	}

	@Test
	void leavesPackagesOtherLibrariesAndHistoryAlone() throws Exception {
		writeSmallProject();
		assertThat(this.checkout.succeed(".ci/set-version", VERSION)).isEqualTo("page.md\npom.xml\n");
		this.checkout.succeed(".ci/set-group", GROUP);
		assertThat(this.checkout.read(".")).containsEntry("pom.xml", POM.formatted(GROUP, VERSION))
			.containsEntry("page.md", PAGE.formatted(GROUP, VERSION))
			.containsEntry("CHANGELOG.md", PAGE.formatted("org.old", "1.2.0"));
	}

	@ParameterizedTest
	@CsvSource({ "version, ''", "version, v1.3.0", "version, 1.3", "version, 1.3.0-", "version, 1.3.0 1.4.0",
			"group, ''", "group, acme", "group, org/acme", "group, org.acme.", "group, org.acme org.other" })
	void refusesBadArgumentsAndChangesNothing(String what, String arguments) throws Exception {
		writeSmallProject();
		Map<String, String> before = this.checkout.read(".");
		assertThat(this.checkout.fail((".ci/set-" + what + " " + arguments).split(" "))).startsWith("Name one " + what);
		assertThat(this.checkout.read(".")).isEqualTo(before);
	}

	private void writeSmallProject() throws IOException {
		for (String path : List.of("set-version", "set-group", "releasing")) {
			this.checkout.take(".ci/" + path);
		}
		this.checkout.write("pom.xml", POM.formatted("org.old", "1.2.0"));
		this.checkout.write("page.md", PAGE.formatted("org.old", "1.2.0"));
		this.checkout.write("CHANGELOG.md", PAGE.formatted("org.old", "1.2.0"));
	}

	private String element(String name) throws IOException {
		return Files.readString(this.checkout.file("pom.xml")).split("</?" + name + ">", 3)[1];
	}

	private static List<String> containing(Map<String, String> files, String text) {
		return files.keySet()
			.stream()
			.filter((path) -> !path.endsWith("/CoordinatesScriptTests.java")
					&& !path.endsWith("/PublishScriptTests.java"))
			.filter((path) -> files.get(path).contains(text))
			.toList();
	}

	/**
	 * Find the files that have a text in the place of the {@code %s} of a pattern. A
	 * pattern is quickest if it begins with a word.
	 */
	private static List<String> matching(Map<String, String> files, String text, String regex) {
		Pattern pattern = Pattern.compile(regex.formatted(Pattern.quote(text)), Pattern.MULTILINE);
		return containing(files, text).stream().filter((path) -> pattern.matcher(files.get(path)).find()).toList();
	}

}
