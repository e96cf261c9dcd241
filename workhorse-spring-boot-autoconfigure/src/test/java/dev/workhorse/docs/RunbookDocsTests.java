package dev.workhorse.docs;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Keeps the runbook complete: it has a section for each alert and each kind of issue.
 */
class RunbookDocsTests {

	private static final String RUNBOOK = "docs/operating/runbook.md";

	private final String alerts = read("docs/operating/alerts.yml");

	private final List<String> alertNames = find("- alert: (\\w+)", this.alerts);

	@Test
	void eachAlertHasASection() {
		assertThat(find("(?m)^### (\\w+)$", read(RUNBOOK))).containsExactlyInAnyOrderElementsOf(this.alertNames);
	}

	@Test
	void eachAlertLinksToItsSection() {
		assertThat(find("runbook: \"(.*)\"", this.alerts)).containsExactlyElementsOf(
				this.alertNames.stream().map((name) -> RUNBOOK + "#" + name.toLowerCase(Locale.ROOT)).toList());
	}

	@Test
	void eachKindOfIssueHasASection() {
		String issue = read("workhorse-core/src/main/java/dev/workhorse/operations/Issue.java");
		String kinds = find("Return the kind of problem: ([^.]*)", issue).get(0);
		assertThat(find("(?m)^### `(.*)`$", read(RUNBOOK)))
			.containsExactlyInAnyOrderElementsOf(find("\\{@code ([a-z-]+)}", kinds));
	}

	private static String read(String file) {
		return Book.read(Book.root().resolve(file));
	}

	private static List<String> find(String regex, String text) {
		List<String> found = Pattern.compile(regex).matcher(text).results().map((match) -> match.group(1)).toList();
		assertThat(found).as(regex).isNotEmpty();
		return found;
	}

}
