package dev.workhorse.autoconfigure.actuate;

import java.util.List;
import java.util.function.Predicate;

import com.fasterxml.jackson.databind.JsonNode;
import dev.workhorse.internal.operations.attention.Finding;
import dev.workhorse.internal.operations.attention.NextStep;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;

/**
 * Reads an issue on the overview, and uses its buttons.
 */
final class IssueEntries {

	private final PageFixture page;

	private String step;

	IssueEntries(PageFixture page) {
		this.page = page;
	}

	/**
	 * Wait for an issue with a next step, without looking at the page.
	 */
	Finding await(String kind, NextStep step, Object... arguments) {
		Predicate<Finding> expected = (finding) -> finding.issue().kind().equals(kind)
				&& finding.issue().nextStep().endsWith(step.text(arguments));
		List<Finding> findings = Polling.await("the issue with " + step)
			.until(() -> Internals.of(this.page.bean(Workhorse.class)).reports().issues().find().items(),
					(found) -> found.stream().anyMatch(expected));
		return findings.stream().filter(expected).findFirst().orElseThrow();
	}

	/**
	 * Wait for an issue, open the overview, and return the step that it shows unfolded.
	 */
	String read(String kind, NextStep step, Object... arguments) throws Exception {
		// The page shows only the end of a job's id.
		read(await(kind, step, arguments).advice().step().replaceAll("(?<= )\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-", ""));
		return this.step;
	}

	/**
	 * Open the overview, and wait for the row that has a text.
	 */
	void read(String text) throws Exception {
		this.step = text;
		this.page.open("overview").awaitText(text);
	}

	/**
	 * Return the urgency and the headline of each row.
	 */
	List<String> headlines() throws Exception {
		return this.page.browser()
			.run("""
					[...document.querySelectorAll('.issues > li')]
					  .map((row) => `${row.querySelector('.urgency').innerText}: ${row.querySelector('strong').innerText}`).join('\\n')""")
			.asText()
			.lines()
			.toList();
	}

	/**
	 * Resume the row of the table of pauses that has a text.
	 */
	void resume(String pause) throws Exception {
		this.page.browser().awaitText(pause);
		this.page.browser().run("""
				[...document.querySelectorAll('.pauses tr')].find((row) => row.innerText.includes(`%s`))
				  .querySelector('button').click()""".formatted(pause));
		this.page.confirmWithoutReason("Resume");
	}

	String text() throws Exception {
		return ofEntries("[0].innerText").asText();
	}

	/**
	 * Return the labels of the buttons that the folded row shows besides "More".
	 */
	String button() throws Exception {
		return ofEntries(
				".flatMap((issue) => [...issue.querySelectorAll('.buttons > *')]).map((button) => button.innerText).join()")
			.asText();
	}

	/**
	 * Click a button of the row, which may be under "More".
	 */
	void choose(String button) throws Exception {
		if (!click(button)) {
			click("More");
			Polling.await("a button '" + button + "'").until(() -> click(button));
		}
	}

	private boolean click(String button) throws Exception {
		return ofEntries("""
				.flatMap((issue) => [...issue.querySelectorAll('.button, button')])
				.some((button) => button.innerText.startsWith(`%s`) && (button.click(), true))""".formatted(button))
			.asBoolean();
	}

	private JsonNode ofEntries(String script) throws Exception {
		return this.page.browser()
			.run("[...document.querySelectorAll('.issues > li')].filter((issue) => issue.innerText.includes(`%s`))%s"
				.formatted(this.step, script));
	}

}
