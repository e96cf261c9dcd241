package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Searches a store that takes four steps. The jobs of the tests are in the second.
 */
@Tag(Kind.BROWSER)
class LongSearchPageIntegrationTests {

	private static final EnqueueOptions.Schedulable LATER = EnqueueOptions.defaults().delay(Duration.ofDays(1));

	/**
	 * Each step of a search waits for {@code allowStep}, which alone moves the page's
	 * clock.
	 */
	private static final String HOLD_STEPS = """
			{
			  const [send, now] = [fetch, Date.now()];
			  let ahead = 0;
			  Date.now = () => now + ahead;
			  window.heldSteps = [];
			  window.allowStep = (seconds) => { ahead += 1000 * seconds; heldSteps.shift()(); };
			  window.fetch = async (url, options) => {
			    if (String(url).includes('fold=') && options.headers['Workhorse-Search']) {
			      await new Promise((resolve) => heldSteps.push(resolve));
			    }
			    return send(url, options);
			  };
			}""";

	@RegisterExtension
	static final PageFixture page = new PageFixture(Shop.class);

	private final Queue queue = page.bean(Queue.class);

	@BeforeAll
	static void fill() {
		new JdbcTemplate(page.database().dataSource()).execute(
				"""
						with job as (
						  insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
						  select
						    cast(lpad(to_hex(cast(extract(epoch from at) * 1000 as bigint)), 12, '0') || lpad(to_hex(n), 20, '0') as uuid),
						    'default', 'filler', '0', 0, '{}', at
						  from generate_series(1, 30500) as n
						  cross join lateral (select now() + interval '1 hour' * case when n <= 10000 then 1 else -1 end as at) as accepted
						  returning id
						)
						insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
						select id, 'succeeded', 1, now() from job;
						analyze workhorse.job, workhorse.job_outcome""");
	}

	@Test
	void heldKeyIsNamedBeforeTheFirstStepAndStopsTheSearch() throws Exception {
		UUID job = this.queue.enqueue("invoice", 1,
				EnqueueOptions.idempotency(Idempotency.key("order-4711").scope("orders")).delay(Duration.ofDays(1)));
		Browser browser = search("order-4711");
		assertThat(browser.awaitText("This is the key of invoice scheduled")).contains("Searching…");
		allowStep(11);
		browser.awaitText("Stopped. Searched 10,000 jobs");
		page.inspect("search-key");
		page.bean(Jobs.class).cancel(job, new Audit("ada", "test"));
		browser.awaitText("This is the key of invoice cancelled");
		assertThat(browser.run("performance.getEntriesByType('resource').map(({ name }) => name).join()").asText())
			.containsOnlyOnce("page.byKey")
			.doesNotContain("order-4711");
		browser.click("invoice");
		awaitAddress(job.toString());
	}

	@Test
	void searchStopsAfterTenSecondsOnlyWithANewHitAndActionsCountAllMatches() throws Exception {
		this.queue.enqueue("reminder", 1, LATER.concurrencyKey("anna"));
		UUID oldest = this.queue.enqueue("reminder", 2, LATER.concurrencyKey("anna-gmbh"));
		new JdbcTemplate(page.database().dataSource()).update("""
				with job as (
				  insert into workhorse.job (id, queue, type, payload, priority, options, created_at, concurrency_key)
				  select ?, queue, type, payload, priority, options, created_at, 'anna' from workhorse.job where id = ?
				  returning *
				)
				insert into workhorse.job_run (job_id, queue, type, priority, state, run_at, concurrency_key)
				select id, queue, type, 0, 'scheduled', now() + interval '1 day', concurrency_key from job""",
				new UUID(0, 1), oldest);
		Browser browser = search("anna");
		allowStep(11);
		assertThat(browser.awaitText("Searching… Searched 10,000 jobs")).doesNotContain("This is the key");
		allowStep(0);
		assertThat(browser.awaitText("Stopped. Searched 20,000 jobs")).contains("for anna\n", "for anna-gmbh",
				"More jobs may match");
		page.inspect("search-stopped");
		browser.click("Cancel…");
		assertThat(browser.awaitText("Cancel 2 jobs?")).contains("This leaves out 1 job with a similar text");
		browser.press("Escape", 27);
		// Closing the dialog starts the search again.
		allowStep(11);
		browser.awaitText("Searching… Searched 10,000 jobs");
		allowStep(0);
		browser.click("Continue");
		allowStep(0);
		allowStep(0);
		assertThat(browser.awaitText("3 jobs found")).doesNotContain("It is quicker");
	}

	@Test
	void continuedSearchDoesNotStopAgainForTheSameHit() throws Exception {
		this.queue.enqueue("invoice", 1, EnqueueOptions.idempotencyKey("again").delay(Duration.ofDays(1)));
		Browser browser = search("again");
		browser.awaitText("This is the key");
		allowStep(9);
		browser.awaitText("Searching… Searched 10,000 jobs");
		allowStep(1);
		browser.awaitText("Stopped. Searched 20,000 jobs");
		browser.click("Continue");
		allowStep(11);
		browser.awaitText("Searching… Searched 30,000 jobs");
	}

	@Test
	void eachQuickWayFindsItsJobWhileTheSearchRuns() throws Exception {
		this.queue.enqueue("tagged", 1, LATER.tags("globex"));
		this.queue.enqueue("keyed", 1, LATER.concurrencyKey("globex"));
		this.queue.enqueue("globex", 1, LATER);
		for (List<String> way : List.of(List.of("as a tag", "tagged"), List.of("as a customer", "keyed"),
				List.of("as a job type", "globex"))) {
			Browser browser = search("globex");
			allowStep(2);
			browser.click(way.get(0));
			browser.awaitText("1 job found");
			assertThat(browser.run("document.querySelector('.job-summary a').innerText").asText())
				.isEqualTo(way.get(1));
		}
	}

	@Test
	void maskedKeyIsNotOfferedAsACustomer() throws Exception {
		this.queue.enqueue("invoice", 1, EnqueueOptions.idempotencyKey("secret-2").delay(Duration.ofDays(1)));
		Browser browser = search("secret-2");
		browser.awaitText("This is the key");
		allowStep(2);
		assertThat(browser.awaitText("as a job type")).doesNotContain("as a customer");
	}

	@Test
	void rowLeadsToTheJobsOfItsCustomerAndKeepsAMaskedKeyMasked() throws Exception {
		UUID visible = this.queue.enqueue("parcel", 1, LATER.concurrencyKey("initech"));
		UUID masked = this.queue.enqueue("parcel", 2, LATER.concurrencyKey("secret-1"));
		this.queue.enqueue("letter", 3, LATER.concurrencyKey("secret-1"));
		Browser browser = page.open("jobs?ids=" + visible + "," + masked);
		browser.awaitText("for hidden");
		assertThat(browser
			.run("fetch('/actuator/workhorse/search?ids=%s').then((answer) => answer.text())".formatted(masked))
			.asText()).contains("hidden").doesNotContain("secret");
		browser.click("initech");
		awaitAddress("concurrencyKey=initech");
		page.open("jobs?ids=" + masked).click("hidden");
		assertThat(browser.awaitText("2 jobs found")).contains("letter").doesNotContain("secret");
	}

	@ParameterizedTest
	@ValueSource(strings = { "umbrella", "hooli-international-holdings-of-the-northern-hemisphere" })
	void rowNamesItsCustomerOnce(String customer) throws Exception {
		UUID job = this.queue.enqueue("parcel", Map.of("buyer", customer, "item", "kettle"),
				LATER.concurrencyKey(customer));
		assertThat(facts("jobs?ids=" + job)).containsOnlyOnce(customer.substring(0, 8))
			.contains("for " + customer, "item kettle");
	}

	@Test
	void rowSaysWhereTheTextMatchesAlthoughTheValueIsItsCustomer() throws Exception {
		UUID job = this.queue.enqueue("parcel", Map.of("buyer", "wonka"), LATER.concurrencyKey("wonka"));
		assertThat(facts("jobs?q=wonka&ids=" + job)).containsOnlyOnce("wonka").contains(" matches");
	}

	@Test
	void rowKeepsAValueThatOnlyBeginsLikeItsCustomer() throws Exception {
		UUID job = this.queue.enqueue("parcel", Map.of("brand", "stark"), LATER.concurrencyKey("stark-ltd"));
		assertThat(facts("jobs?ids=" + job)).contains("for stark-ltd", "brand stark");
	}

	private static String facts(String view) throws Exception {
		Browser browser = page.open(view);
		browser.awaitText("1 job found");
		return browser.run("document.querySelector('.job-facts').innerText").asText();
	}

	@Test
	void lookupOfAKeyRefusesACriterionThatItWouldIgnore() throws Exception {
		Browser browser = page.open("keys");
		browser.awaitText("Look up");
		assertThat(browser
			.run("fetch('/actuator/workhorse/search?page.byKey=true&q=k&type=parcel').then((answer) => answer.text())")
			.asText()).contains("must be left out with page.byKey");
		Polling.await("the browser to log the refusal").until(() -> !browser.takeComplaints().isEmpty());
	}

	@Test
	void lookupOfAKeyReadsWhyAJobWaitsOnlyIfItIsScheduled() throws Exception {
		UUID first = this.queue.enqueue("invoice", 1, EnqueueOptions.idempotencyKey("first").delay(Duration.ofDays(1)));
		this.queue.enqueue("invoice", 2, EnqueueOptions.idempotencyKey("second").after(first));
		Browser browser = page.open("jobs?ids=" + first);
		browser.awaitText("1 job found");
		String holds = "fetch('/actuator/workhorse/search?page.byKey=true&q=%s').then((answer) => answer.json()).then(({ items }) => items[0].holds)";
		assertThat(browser.run(holds.formatted("first"))).isNotEmpty();
		assertThat(browser.run(holds.formatted("second"))).isEmpty();
	}

	private static Browser search(String text) throws Exception {
		Browser browser = page.open("jobs");
		browser.awaitText("on this page");
		browser.run(HOLD_STEPS);
		browser.fill("Search", text);
		browser.click("Search");
		return browser;
	}

	private static void allowStep(int seconds) throws Exception {
		Polling.await("a step of the search").until(() -> page.browser().run("heldSteps.length").asInt() > 0);
		page.browser().run("allowStep(%d)".formatted(seconds));
	}

	private static void awaitAddress(String part) {
		Polling.await("the address").until(() -> page.browser().run("location.href").asText().contains(part));
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Shop {

		@Bean
		SanitizingFunction secretKeys() {
			return (data) -> (String.valueOf(data.getValue()).startsWith("secret")) ? data.withValue("hidden") : data;
		}

	}

}
