package dev.workhorse.autoconfigure.actuate;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the page offers no action on more jobs than its address and its fields name.
 */
@Tag(Kind.BROWSER)
class CriteriaPageIntegrationTests {

	@RegisterExtension
	static final PageFixture page = new PageFixture(Application.class, "workhorse.worker.enabled=false");

	@BeforeAll
	static void enqueue() {
		Queue queue = page.bean(Queue.class);
		queue.enqueue("mail", 1, EnqueueOptions.defaults().queue("why?"));
		queue.enqueue("mail", 2);
		queue.enqueue("letter", 3, EnqueueOptions.defaults().queue("why?"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			jobs?type=mail&tag= | The address has an empty 'tag'. Give it a value or leave it out.
			jobs?type=mail&queue | The address has an empty 'queue'.
			jobs?type=letter&type=mail | The address has 'type' more than once. Give it only once.
			failed?type= | The address has an empty 'type'.
			""")
	void addressWithAnEmptyOrRepeatedCriterionOffersNoAction(String view, String message) throws Exception {
		Browser browser = page.open("jobs?type=mail");
		browser.awaitText("Cancel…");
		browser.run("location.hash = '#/" + view + "'");
		assertThat(browser.awaitText(message)).doesNotContain("Cancel…");
	}

	@Test
	void questionMarkInACriterionDropsNoOther() throws Exception {
		Browser browser = page.open("jobs?queue=why?&type=mail");
		browser.click("Cancel…");
		browser.awaitText("Cancel 1 job?");
		browser.click("Go back");
	}

	@Test
	void typedCriterionMustBeAppliedBeforeAnAction() throws Exception {
		Browser browser = page.open("jobs?type=mail");
		browser.click("Filters");
		browser.fill("Concurrency key", "acme");
		browser.click("Cancel…");
		assertThat(browser.awaitText("A filter is not applied yet.")).doesNotContain("Go back");
		assertThat(browser.run("document.activeElement.name").asText()).isEqualTo("concurrencyKey");
		browser.fill("Concurrency key", "");
		browser.click("Cancel…");
		browser.awaitText("Cancel 2 jobs?");
		browser.click("Go back");
	}

	@Test
	void emptyCriterionOfAButtonIsRefused() throws Exception {
		Browser browser = page.open("jobs");
		browser.awaitText("3 jobs found");
		browser.run("""
				{
				  const [{ html, render }, { BulkButton }] = [pageModules['preact.js'], pageModules['bulk.js']];
				  render(html`<${BulkButton} action="cancel" label="Cancel none…" filter=${{ ids: '' }} />`,
				    document.body.appendChild(document.createElement('div')));
				}""");
		browser.click("Cancel none…");
		browser.awaitText("'ids' is empty");
		browser.click("Go back");
		assertThat(browser.takeComplaints()).allMatch((complaint) -> complaint.contains("400"));
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
