package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.attention.NextStep;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Issue;
import dev.workhorse.operations.PartPause;
import dev.workhorse.operations.QueueLimits;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Lets one customer, job type or node cause trouble, and takes the step that the overview
 * shows. The others must go on, and in the end each job must have succeeded once.
 */
@Tag(Kind.BROWSER)
class CulpritsPageIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(WebNode.class, "workhorse.worker.enabled=false",
			"spring.datasource.hikari.maximum-pool-size=16");

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Duration HOUR = Duration.ofHours(1);

	private static final Audit AUDIT = new Audit("bob", "maintenance");

	private static final String QUEUE = "workhorse.worker.queues.default.";

	private static final String FOUR_SLOTS = QUEUE + "concurrency=4";

	private final JdbcTemplate jdbc = page.bean(JdbcTemplate.class);

	private final OperatorJobs jobs = page.bean(OperatorJobs.class);

	@AutoClose
	private final Deployment workers = new Deployment(page.bean(DataSource.class));

	private final Browser browser = page.browser();

	private final IssueEntries issues = new IssueEntries(page);

	private final List<String> enqueued = new ArrayList<>();

	private final List<String> done = new CopyOnWriteArrayList<>();

	private final Semaphore slowJobsThatMayEnd = new Semaphore(0);

	private volatile boolean repaired;

	private final List<HandlerDefinition> handlers = Stream.of("import", "mail", "pdf", "webhook", "ledger.post")
		.map(this::handler)
		.toList();

	@Test
	void floodingKeyTakesTurnsAndItsLimitIsThenKept() throws Exception {
		importsTakeLong();
		enqueue("import", "slow", 30, of("globex"));
		enqueue("import", "quick", 2, of("acme"));
		fallBehind(4, FOUR_SLOTS);
		this.jobs.overrideLimits("default", QueueLimits.none().withRate(900, MINUTE), AUDIT);

		this.issues.read("late", NextStep.TAKE_TURNS, 2);
		assertThat(this.issues.text()).contains("The key globex has 92% of them. 2 other jobs wait, of 1 key.")
			.doesNotContain("More slots");
		this.issues.choose("More");
		this.browser.awaitText("More slots would only go");
		view("26 jobs found.");
		assertThat(this.browser.run("location.href").asText()).doesNotContain("globex");
		page.open("overview").click("globex");
		assertThat(this.browser.awaitText("30 jobs found.")).contains("concurrency key globex", "Erase data…");

		this.issues.read("late", NextStep.TAKE_TURNS, 2);
		takeStep("Let keys take turns…");
		this.browser.awaitText("Concurrency per key");
		page.inspect("take-turns");
		page.confirm("Apply");
		this.browser.awaitText("now take turns");
		assertThat(this.jobs.limits("default").override())
			.isEqualTo(QueueLimits.none().withRate(900, MINUTE).withConcurrencyPerKey(2));
		endSlowJobsUntilOthersRun(2);

		this.issues.read("late", NextStep.KEY_AT_LIMIT);
		assertThat(this.issues.text()).contains("The key globex", "concurrency-per-key of 2").doesNotContain("Raise");
		assertAllDone();
	}

	@ParameterizedTest
	@ValueSource(strings = { "concurrency-per-key=1", "ordered=true" })
	void keyWhoseBacklogKeepsGrowingIsPaused(String limit) throws Exception {
		importsTakeLong();
		enqueue("import", "slow", 12, of("globex"));
		fallBehind(1, QUEUE + limit, "workhorse.worker.queues.other.concurrency=1");
		enqueue("import", "slow", 150, of("globex"));
		this.workers.pass(MINUTE);
		this.issues.read("late", NextStep.KEY_AT_LIMIT);
		assertThat(this.issues.text()).containsPattern("growing by \\d+ a minute");
		this.issues.choose("Pause key…");
		confirmPause();
		assertThat(this.jobs.issues().items()).extracting(Issue::kind).containsExactly("paused");
		resume();
		assertAllDone();
	}

	@ParameterizedTest
	@CsvSource({ "concurrency-per-key, LIMIT_REACHED, Concurrency per key",
			"rate-limit-per-key, RATE_USED_UP, Rate per key" })
	void limitThatHoldsBackAllKeysAlikeIsRaised(String limit, NextStep step, String field) throws Exception {
		importsTakeLong();
		for (String key : List.of("a", "b", "c", "d")) {
			enqueue("import", "slow", 1, of(key));
			enqueue("import", "quick", 1, of(key));
		}
		fallBehind(4, QUEUE + limit + "=1", QUEUE + "rate-period-per-key=1d");
		this.issues.read("late", step, limit, 1, "24h");
		takeStep("Limits");
		this.browser.click("Change limits…");
		this.browser.fill(field, "5");
		page.confirm("Apply");
		Polling.await("the late jobs").until(() -> quickJobsDone() == 4);
		assertAllDone();
	}

	@Test
	void floodingTypeIsPausedUntilTheOthersHaveCaughtUp() throws Exception {
		importsTakeLong();
		enqueue("import", "slow", 30, EnqueueOptions.defaults());
		enqueue("mail", "quick", 2, EnqueueOptions.defaults());
		fallBehind(4, FOUR_SLOTS, "workhorse.worker.queues.other.concurrency=1");
		this.issues.read("late", NextStep.MOVABLE_FLOOD, "import");
		assertThat(this.browser.text()).contains("The type import has 92%")
			.containsOnlyOnce("@ConcurrencyKey")
			.doesNotContain("concurrencyKey");
		view("26 jobs found.");
		this.issues.read("late", NextStep.MOVABLE_FLOOD, "import");
		takeStep("Pause type…");
		confirmPause();
		assertThat(this.jobs.partPauses().list()).extracting(PartPause::part)
			.containsExactly(QueuePart.ofType("default", "import"));
		endSlowJobsUntilOthersRun(2);
		resume();
		assertAllDone();
	}

	@ParameterizedTest
	@CsvSource({ ", true", ", false", "globex, true" })
	void pausedJobsThatFillTheSlotsAreAwaitedOrAborted(String key, boolean abort) throws Exception {
		importsTakeLong();
		enqueue("import", "slow", 30, (key != null) ? of(key) : EnqueueOptions.defaults());
		enqueue("mail", "quick", 2, EnqueueOptions.defaults());
		fallBehind(4, FOUR_SLOTS);
		this.jobs.partPauses()
			.pause((key != null) ? QueuePart.ofKey("default", key) : QueuePart.ofType("default", "import"), AUDIT);
		this.issues.read("late", NextStep.FLOOD_PAUSED);
		assertThat(this.issues.text()).doesNotContain("Pause");
		if (abort) {
			takeStep("Abort and run again…");
			page.completeBulkAction("Abort 4 jobs and run again");
		}
		else {
			this.slowJobsThatMayEnd.release(4);
		}
		Polling.await("the other jobs").until(() -> quickJobsDone() == 2);
		resume();
		assertAllDone();
	}

	@Test
	void oneFailureAmongSuccessesIsAmberBelowAQueueInWhichNothingRuns() throws Exception {
		enqueue("mail", "broken", 1, EnqueueOptions.defaults().maxAttempts(1));
		this.workers.deploy(this.handlers, QUEUE + "concurrency=1");
		Polling.await("the failure").until(this.jobs::countLive, List::isEmpty);
		enqueue("mail", "quick", 20, EnqueueOptions.defaults());
		Polling.await("the successes").until(this.jobs::countLive, List::isEmpty);
		this.workers.stop();
		enqueue("pdf", "slow", 2, EnqueueOptions.defaults());
		fallBehind(1, QUEUE + "concurrency=1");
		this.workers.pass(MINUTE);
		this.issues.read("late", NextStep.BLOCKED);
		assertThat(this.issues.headlines()).containsExactly("Stopped: default hangs and is late",
				"Warning: 1 × mail failed");
		assertThat(this.issues.button()).as("for one stuck job").isEqualTo("Abort and run again…");
	}

	@Test
	void annotatedPayloadNamesTheCustomerAsTheHintSaysAndARedeliveryIsStillReplayed() throws Exception {
		importsTakeLong();
		Queue queue = page.bean(Queue.class);
		EnqueueOptions delivery = EnqueueOptions.idempotencyKey("delivery 1");
		UUID first = queue.enqueue("import", new PlainImport("globex"), delivery);
		IntStream.range(0, 5).forEach((i) -> queue.enqueue("import", new PlainImport("globex")));
		this.workers.pass(MINUTE);
		this.workers.deploy(List.of(HandlerDefinition.of("import", KeyedImport.class, (payload, job) -> {
			this.slowJobsThatMayEnd.acquire();
			return null;
		})), FOUR_SLOTS);
		awaitJobs("running", 4);
		page.open("overview").awaitText("@ConcurrencyKey on the payload, or with a ConcurrencyKeyResolver bean");

		assertThat(queue.enqueue("import", new KeyedImport("globex"), delivery)).isEqualTo(first);
		IntStream.range(0, 30).forEach((i) -> queue.enqueue("import", new KeyedImport("globex")));
		queue.enqueue("import", new KeyedImport("acme"));
		assertThat(page.open("overview").awaitText("The key globex has")).doesNotContain("@ConcurrencyKey");
	}

	@ParameterizedTest
	@ValueSource(strings = { "globex", "secret@example.com" })
	void failingKeyIsPausedUntilItIsRepairedEvenIfItIsMasked(String key) throws Exception {
		enqueue("webhook", "broken", 10, of(key));
		enqueue("webhook", "broken", 1, of("acme"));
		this.workers.deploy(this.handlers);
		awaitJobs("scheduled", 11);
		this.issues.read("retrying", NextStep.FAILING_KEY);
		assertThat(this.issues.text())
			.contains((key.equals("globex") ? key : "******") + " has 10 of 11 sampled failures");
		assertThat(this.browser.run("fetch('/actuator/workhorse/issues').then((answer) => answer.text())").asText())
			.contains("culprit")
			.doesNotContain("secret");
		assertThat(page.bean(JsonMapper.class).writeValueAsString(this.jobs.issues())).contains("nextStep")
			.doesNotContain(key);
		view("10 jobs found.");
		this.issues.read("retrying", NextStep.FAILING_KEY);
		takeStep("Pause key…");
		confirmPause();

		this.repaired = true;
		this.workers.pass(HOUR.multipliedBy(2));
		Polling.await("the other key").until(() -> this.done.size() == 1);
		this.issues.read("retrying", NextStep.FAILING_KEY_PAUSED);
		takeStep("Show pauses");
		Polling.await("the pauses").until(() -> !this.browser.text().contains(" attention"));
		this.browser.click("Resume…");
		page.confirmWithoutReason("Resume");
		assertAllDone();
	}

	@Test
	void typeThatIsPausedInManyQueuesIsOneRow() throws Exception {
		IntStream.range(0, 11)
			.forEach((queue) -> this.jobs.partPauses().pause(QueuePart.ofType("queue-" + queue, "mail"), AUDIT));
		enqueue("mail", "quick", 3, EnqueueOptions.defaults().queue("queue-7"));
		this.workers.deploy(this.handlers, "workhorse.worker.queues.queue-7.concurrency=1");
		assertThat(page.open("queues").awaitText("queue-7")).containsSubsequence("queue-7", "default", "queue-0");
		assertThat(page.open("").awaitText("Some work is paused")).contains("Paused: 1 type.")
			.containsOnlyOnce("bob: maintenance")
			.containsPattern("you resume it\\s+3");
		this.browser.click("Resume…");
		page.confirmWithoutReason("Resume");
		assertAllDone();
	}

	@Test
	void hangingKeyIsPausedAndAborted() throws Exception {
		enqueue("pdf", "slow", 4, of("globex"));
		enqueue("pdf", "quick", 2, of("acme"));
		fallBehind(4, FOUR_SLOTS);
		this.workers.pass(MINUTE);
		this.issues.read("late", NextStep.HANGING_KEY);
		assertThat(this.issues.text()).contains("default hangs", "The key globex has 4 of 4 hanging jobs");
		takeStep("Pause key…");
		confirmPause();
		this.issues.read("late", NextStep.HANGING_KEY_PAUSED);
		takeStep("Abort and run again…");
		page.confirm("Abort 4 jobs and run again");
		this.browser.click("Close");
		Polling.await("the other key").until(() -> quickJobsDone() == 2);
		resume();
		assertAllDone();
	}

	@ParameterizedTest
	@CsvSource({ "retrying, 25, Retry all now…, Run 10 jobs now", "failed, 1, Run 10 again…, Run 10 jobs again" })
	void brokenNodeIsStoppedAndItsJobsRunAgain(String kind, int attempts, String button, String confirmation)
			throws Exception {
		failOnOneNode(attempts);
		this.issues.read(kind, NextStep.SICK_NODE, "shop@b");
		assertThat(this.issues.text())
			.contains("The node shop@b (1.8.0) has 10 of 10 sampled failures. shop@a (1.7.2) has none.");
		view("10 jobs found.");
		this.issues.read(kind, NextStep.SICK_NODE, "shop@b");
		takeStep("Compare nodes");
		Polling.await("the nodes").until(() -> this.browser.run("document.title").asText().startsWith("Nodes"));

		this.workers.stopOldest();
		this.issues.read(kind, NextStep.SICK_NODE_GONE, "shop@b");
		takeStep(button);
		page.confirm(confirmation);
		this.browser.click("Close");
		assertAllDone();
	}

	@Test
	void nodeOnWhichJobsHangIsStopped() throws Exception {
		enqueue("pdf", "slow", 4, EnqueueOptions.defaults());
		this.workers.start(this.handlers, FOUR_SLOTS, "workhorse.worker.name=shop@b");
		awaitJobs("running", 4);
		this.workers.add(List.of(HandlerDefinition.of("pdf", String.class, (name, job) -> this.done.add(name))));
		enqueue("pdf", "quick", 1, EnqueueOptions.defaults());
		Polling.await("the healthy node").until(() -> quickJobsDone() == 1);
		awaitJobs("running", 4);
		this.workers.pass(HOUR.multipliedBy(2));
		this.issues.read("hanging", NextStep.SICK_NODE, "shop@b");
		this.workers.stopOldest();
		assertAllDone();
	}

	@Test
	void sevenIssuesFitALaptopAndFourAPhoneWithStoppedWorkFirst() throws Exception {
		failOnOneNode(25);
		importsTakeLong();
		enqueue("import", "slow", 300, of("globex").queue("imports"));
		enqueue("import", "quick", 3, of("acme").queue("imports"));
		enqueue("pdf", "slow", 9, EnqueueOptions.defaults().queue("pdf"));
		enqueue("webhook", "broken", 12, of("initech"));
		enqueue("mail", "broken", 1, EnqueueOptions.defaults().maxAttempts(1));
		enqueue("mail", "broken", 11, EnqueueOptions.defaults());
		page.bean(Queue.class).enqueue("report", "");
		this.workers.add(this.handlers.subList(0, 4), "workhorse.worker.queues.imports.concurrency=4",
				"workhorse.worker.queues.pdf.concurrency=4");
		awaitJobs("scheduled", 33);
		awaitJobs("running", 8);
		// In the second half of a minute, nodes add no counts to the minute before.
		this.workers.pass(MINUTE.multipliedBy(3).plusSeconds(35));
		this.jdbc.update(
				"insert into workhorse.activity values (date_trunc('minute', workhorse.clock()) - interval '1 minute', 'imports', 'waited.1', 100)");

		this.issues.read("retrying", NextStep.RETRYING);
		assertThat(this.issues.button()).isEqualTo("View");
		assertThat(this.browser.awaitText("Seven issues")).contains("done in about 3 min");
		assertThat(this.issues.headlines()).startsWith("Stopped: No handler for report",
				"Stopped: pdf hangs and is late");
		assertOneColumnOfButtonsWithOnlyTheFirstFilled();
		page.inspect("seven-issues");
		assertThat(issuesInView(1280, 720)).isEqualTo(7);
		assertThat(issuesInView(390, 750)).isGreaterThanOrEqualTo(4);
		assertThat(page.unfoldIssues()).contains("failed attempts in the last hour");
		page.inspect("seven-issues-unfolded");
	}

	private void assertOneColumnOfButtonsWithOnlyTheFirstFilled() throws Exception {
		for (boolean dark : List.of(false, true)) {
			for (int width : List.of(1440, 390)) {
				this.browser.look(width, 800, dark);
				this.browser.screenshot("seven-issues-%d-%s".formatted(width, (dark) ? "dark" : "light"));
				assertThat(Set.copyOf(ofButtons("`${button.getBoundingClientRect().left} ${button.offsetWidth}`")))
					.hasSize(1);
				assertThat(ofButtons("button.scrollWidth <= button.clientWidth")).containsOnly("true");
				assertThat(ofButtons(
						"getComputedStyle(button).backgroundColor === getComputedStyle(button.closest('ul')).backgroundColor"))
					.containsExactly("false", "true", "true", "true", "true", "true", "true");
			}
		}
	}

	private List<String> ofButtons(String expression) throws Exception {
		return this.browser
			.run("[...document.querySelectorAll('.issues .buttons > *')].map((button) => %s).join('\\n')"
				.formatted(expression))
			.asText()
			.lines()
			.toList();
	}

	private int issuesInView(int width, int height) throws Exception {
		this.browser.look(width, height, false);
		return this.browser.run(
				"[...document.querySelectorAll('.issues > li')].filter((issue) => issue.getBoundingClientRect().bottom + scrollY <= innerHeight).length")
			.asInt();
	}

	// Only the healthy node serves the queue "other", so that each job's node is certain.
	private void failOnOneNode(int attempts) {
		enqueue("ledger.post", "broken", 10, EnqueueOptions.defaults().maxAttempts(attempts));
		this.workers.start(List.of(handler("ledger.post")), "workhorse.worker.name=shop@b",
				"spring.application.version=1.8.0");
		Polling.await("the failures")
			.until(() -> this.jdbc.queryForObject(
					"select count(*) = 10 from workhorse.job_event where kind = 'attempt-failed'", Boolean.class));
		this.workers.start(
				List.of(HandlerDefinition.of("ledger.post", String.class, (name, job) -> this.done.add(name))),
				"workhorse.worker.name=shop@a", "spring.application.version=1.7.2",
				"workhorse.worker.queues.other.concurrency=1");
		enqueue("ledger.post", "quick", 1, EnqueueOptions.defaults().queue("other"));
		Polling.await("the healthy node").until(() -> quickJobsDone() == 1 && this.jobs.workers().size() == 2);
	}

	private HandlerDefinition handler(String type) {
		return HandlerDefinition.of(type, String.class, (name, job) -> {
			if (name.startsWith("slow")) {
				this.slowJobsThatMayEnd.acquire();
			}
			if (name.startsWith("broken") && !this.repaired) {
				throw new IllegalStateException("The provider answered 503 Service Unavailable");
			}
			return this.done.add(name);
		}).retryPolicy(RetryPolicy.fixed(HOUR));
	}

	private static EnqueueOptions of(String key) {
		return EnqueueOptions.defaults().concurrencyKey(key);
	}

	private void enqueue(String type, String behaviour, int count, EnqueueOptions options) {
		for (int i = 0; i < count; i++) {
			String name = behaviour + " " + this.enqueued.size();
			this.enqueued.add(name);
			page.bean(Queue.class).enqueue(type, name, options);
		}
	}

	// Otherwise they would count as hanging.
	private void importsTakeLong() {
		this.jdbc.update(
				"insert into workhorse.longest_run (type, run_ms, noted_at) values ('import', ?, workhorse.clock())",
				HOUR.toMillis());
	}

	private void fallBehind(int running, String... properties) {
		this.workers.pass(MINUTE);
		this.workers.deploy(this.handlers, properties);
		awaitJobs("running", running);
	}

	private void awaitJobs(String state, int count) {
		Polling.await(count + " " + state + " jobs")
			.until(() -> this.jdbc.queryForObject("select count(*) from workhorse.job_run where state = ?",
					Integer.class, state), (found) -> found == count);
	}

	private void view(String expected) throws Exception {
		this.issues.choose("View");
		this.browser.awaitText(expected);
	}

	private void takeStep(String button) throws Exception {
		assertThat(this.issues.button()).isEqualTo(button);
		this.issues.choose(button);
	}

	private void confirmPause() throws Exception {
		page.confirm("Pause");
		this.browser.awaitText("The jobs are paused");
		this.browser.click("Close");
	}

	private void resume() throws Exception {
		page.open("overview").click("Resume…");
		page.confirmWithoutReason("Resume");
	}

	// The node learns of a new limit at its next poll. Without the remedy, 27 slow jobs
	// would have to end first.
	private void endSlowJobsUntilOthersRun(int others) {
		Polling.await("the other jobs").pollInterval(Duration.ofSeconds(1)).until(() -> {
			this.slowJobsThatMayEnd.release();
			return quickJobsDone() == others;
		});
		assertThat(this.done).hasSizeLessThan(20);
	}

	private long quickJobsDone() {
		return this.done.stream().filter((name) -> name.startsWith("quick")).count();
	}

	private void assertAllDone() {
		this.slowJobsThatMayEnd.release(this.enqueued.size());
		Polling.await("the jobs").until(this.jobs::countLive, List::isEmpty);
		Polling.await("the end of all issues").until(() -> this.jobs.issues().items(), List::isEmpty);
		assertThat(this.done).containsExactlyInAnyOrderElementsOf(this.enqueued);
	}

	record PlainImport(String customer) {
	}

	record KeyedImport(@ConcurrencyKey String customer) {
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WebNode {

		@Bean
		SanitizingFunction secretKeys() {
			return (data) -> (String.valueOf(data.getValue()).startsWith("secret")) ? data.withSanitizedValue() : data;
		}

	}

}
