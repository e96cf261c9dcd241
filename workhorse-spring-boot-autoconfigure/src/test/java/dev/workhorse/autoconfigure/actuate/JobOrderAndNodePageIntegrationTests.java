package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import com.fasterxml.jackson.databind.JsonNode;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.autoconfigure.WorkhorseCustomizer;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the order of the job list, its filter by node, and the errors' messages in it.
 */
@Tag(Kind.BROWSER)
class JobOrderAndNodePageIntegrationTests {

	private static final String NODE = "shop@worker-7f9c6d5b8-x2k4q/1";

	@RegisterExtension
	static final PageFixture page = new PageFixture(Shop.class, "workhorse.worker.name=" + NODE);

	private final Queue queue = page.bean(Queue.class);

	private final JdbcTemplate jdbc = page.bean(JdbcTemplate.class);

	@Test
	void pagesOldestFirstByKeyboardOnAPhoneAndActsOnTheSameJobs() throws Exception {
		EnqueueOptions later = EnqueueOptions.defaults().delay(Duration.ofDays(1));
		this.queue.enqueueAll(IntStream.rangeClosed(1, 52)
			.mapToObj((n) -> new EnqueueRequest("letter", Map.of("no", n), later))
			.toList());
		Browser browser = page.open("jobs?type=letter");
		browser.look(390, 900, true);
		awaitFirstRow(browser, "no 52");
		browser.run("document.querySelector('[aria-label=Order]').focus()");
		press(browser, "ArrowDown", 40);
		awaitFirstRow(browser, "no 1");
		assertThat(browser.run("document.activeElement.selectedOptions[0].text").asText()).isEqualTo("Oldest first");
		assertThat(texts(browser, ".criterion b")).containsExactly("letter");
		page.inspect("oldest-first");
		browser.click("Newer");
		awaitFirstRow(browser, "no 51");
		assertThat(texts(browser, ".job-facts")).containsExactly("no 51", "no 52");
		assertThat(texts(browser, ".pages a")).containsExactly("Oldest");
		browser.click("Cancel…");
		browser.awaitText("Cancel 52 jobs?");
		browser.click("Go back");
		browser.run("document.querySelector('[aria-label=Order]').focus()");
		press(browser, "ArrowUp", 38);
		awaitFirstRow(browser, "no 52");
	}

	@Test
	void foldOfSeveralStepsShowsItsNewestRunAndLeadsToItsOwnRuns() throws Exception {
		// More runs than one step scans, then a page of other jobs, and then one more
		// run.
		this.jdbc
			.update("""
					with job as (
					  insert into workhorse.job (id, queue, type, payload, priority, options, created_at, occurrence)
					  select cast('0100' || lpad(to_hex(n), 8, '0') || lpad('', 20, '0') as uuid), 'default', 'tick',
					    jsonb_build_object('no', n), 0, '{}', now(),
					    case when n <= 10010 or n = 10070 then jsonb_build_object('name', 'stock', 'planned', to_timestamp(n)) end
					  from generate_series(1, 10070) as n
					  returning id
					)
					insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
					select id, 'succeeded', 1, now() from job""");
		Browser browser = page.open("jobs?type=tick&oldestFirst=true");
		browser.awaitText("10,010 runs of stock");
		assertThat(texts(browser, ".fold .job-facts")).singleElement().asString().contains("no 10010");
		browser.click("10,010 runs of stock");
		awaitFirstRow(browser, "no 1");
		browser.run("document.querySelector('[aria-label=Order]').focus()");
		press(browser, "ArrowUp", 38);
		awaitFirstRow(browser, "no 10010");
	}

	@Test
	void listsTheJobsOfANodeWithTheirMessagesAndActsOnNoOthers() throws Exception {
		UUID here = fail("<img src=x> was refused");
		fail("Unknown address " + "😀".repeat(300));
		fail("The card " + "x".repeat(185) + " has the password hunter2");
		UUID elsewhere = fail("Failed elsewhere");
		this.jdbc.update("update workhorse.job_event set details = details || '{\"node\": \"gone\"}' where job_id = ?",
				elsewhere);
		UUID running = this.queue.enqueue("export", "all");
		Polling.await("the export").until(() -> state(running) == JobState.RUNNING);
		Browser browser = page.open("nodes");
		browser.click(NODE);
		assertThat(browser.awaitText("4 jobs found.")).contains("export", "The node of a success is not stored.");
		assertThat(texts(browser, ".job-message")).containsExactly("******",
				"Unknown address " + "😀".repeat(184) + "…", "<img src=x> was refused");
		page.inspect("jobs-of-node");

		browser.look(390, 900, true);
		browser.click("Filters");
		Polling.await("the names of nodes")
			.until(() -> browser.run("document.querySelector('datalist option')?.value").asText(), NODE::equals);
		browser.fill("Node", "gone");
		browser.screenshot("node-field-390");
		press(browser, "Enter", 13);
		assertThat(browser.awaitText("1 job found.")).contains("Failed elsewhere");
		browser.click("Actions");
		browser.click("Dismiss…");
		assertThat(browser.awaitText("Dismiss 1 job?")).contains("on node gone");
		page.confirm("Dismiss 1 job");
		browser.awaitText("1 job dismissed.");
		assertThat(List.of(here, elsewhere)).map((job) -> page.bean(Jobs.class).find(job).orElseThrow().isDismissed())
			.containsExactly(false, true);
	}

	private UUID fail(String message) {
		UUID job = this.queue.enqueue("mail.send", Map.of("to", "mia@example.org", "answer", message));
		TestJobStore.awaitFinished(page.context(), job);
		return job;
	}

	private static JobState state(UUID job) {
		return page.bean(Jobs.class).find(job).orElseThrow().state();
	}

	private static void awaitFirstRow(Browser browser, String facts) {
		Polling.await("the first row")
			.until(() -> browser.run("document.querySelector('.job-rows .job-facts')?.textContent").asText(),
					facts::equals);
	}

	private static List<String> texts(Browser browser, String selector) throws Exception {
		return browser
			.run("[...document.querySelectorAll('%s')].map((one) => one.textContent.trim())".formatted(selector))
			.valueStream()
			.map(JsonNode::asText)
			.toList();
	}

	private static void press(Browser browser, String key, int code) throws Exception {
		browser.call("Input.dispatchKeyEvent", Map.of("type", "keyDown", "key", key, "windowsVirtualKeyCode", code,
				"text", (key.equals("Enter")) ? "\r" : ""));
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		@Bean
		SanitizingFunction passwords() {
			return SanitizingFunction.sanitizeValue().ifValueStringMatches(".*password.*");
		}

		@Bean
		WorkhorseCustomizer handlers() {
			return (builder) -> builder.handler(HandlerDefinition.of("mail.send", Map.class, (mail, job) -> {
				throw new PermanentFailureException((String) mail.get("answer"));
			}))
				.handler(HandlerDefinition.of("export", String.class,
						(scope, job) -> new CountDownLatch(1).await(1, TimeUnit.HOURS)));
		}

	}

}
