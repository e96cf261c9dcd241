package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.attention.NextStep;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobHold;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An operator moves jobs or changes their priority, and follows each issue that offers a
 * move until it has gone.
 */
@Tag(Kind.BROWSER)
class MovesPageIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(WebNode.class, "workhorse.worker.enabled=false");

	private static final Audit AUDIT = new Audit("bob", "maintenance");

	// The total limit keeps the node from claiming ahead.
	private static final String[] ONE_SLOT = { "workhorse.worker.queues.default.concurrency=1",
			"workhorse.worker.queues.default.total-concurrency=1", "workhorse.worker.queues.bulk.concurrency=1" };

	private final JdbcTemplate jdbc = page.bean(JdbcTemplate.class);

	private final Jobs jobs = page.bean(Jobs.class);

	@AutoClose
	private final Deployment workers = new Deployment(page.bean(DataSource.class));

	private final Browser browser = page.browser();

	private final IssueEntries issues = new IssueEntries(page);

	private final List<String> done = new CopyOnWriteArrayList<>();

	private final Semaphore importsThatMayEnd = new Semaphore(0);

	private final List<HandlerDefinition> handlers = Stream.of("import", "mail").map(this::handler).toList();

	@Test
	void jobsOfAMisspeltQueueAreMovedToTheSuggestedOne() throws Exception {
		this.workers.deploy(this.handlers, ONE_SLOT);
		UUID id = enqueue("mail", "bluk");
		enqueue("mail", "bluk");
		this.workers.pass(Duration.ofMinutes(1));
		this.issues.read("unhandled", NextStep.MISSPELT_QUEUE, "bluk", "bulk");
		assertThat(this.issues.button()).isEqualTo("Move to 'bulk'…");
		this.issues.choose("Move to 'bulk'…");
		assertThat(this.browser.awaitText("Move 2 jobs to bulk?")).doesNotContain("No live node");
		page.inspect("move-misspelt");
		page.completeBulkAction("Move 2 jobs");
		assertAllDone(2);
		assertThat(page.open("job/" + id).awaitText("Attempt 1 succeeded")).contains("Moved",
				"by ada: bluk to bulk: ticket 4711");
	}

	@Test
	void jobsOfAnUnservedQueueAreMovedToOneThatServesTheirType() throws Exception {
		this.workers.deploy(this.handlers, ONE_SLOT);
		this.workers.add(List.of(handler("pdf")), "workhorse.worker.queues.print.concurrency=1");
		enqueue("mail", "newsletters");
		this.workers.pass(Duration.ofMinutes(1));
		this.issues.read("unhandled", NextStep.MOVABLE_UNSERVED, "newsletters");
		assertThat(this.issues.button()).isEqualTo("View");
		this.issues.choose("Move…");
		assertThat(offeredQueues()).containsExactly("bulk", "default", "Another queue…");
		page.inspect("move-choice");
		moveTo("bulk", "Move 1 job");
		assertAllDone(1);
	}

	@Test
	void floodingTypeIsMovedOutOfTheWay() throws Exception {
		this.jdbc.update(
				"insert into workhorse.longest_run (type, run_ms, noted_at) values ('import', 3600000, workhorse.clock())");
		for (int i = 0; i < 30; i++) {
			enqueue("import", "default");
		}
		enqueue("mail", "default");
		enqueue("mail", "default");
		this.workers.pass(Duration.ofMinutes(1));
		startWithARunningImport();
		this.issues.read("late", NextStep.MOVABLE_FLOOD, "import");
		assertThat(this.issues.button()).isEqualTo("Pause type…");
		this.issues.choose("Move…");
		assertThat(offeredQueues()).containsExactly("bulk", "Another queue…");
		this.browser.choose("To queue", "bulk");
		this.browser.click("Continue");
		assertThat(this.browser.awaitText("Move 29 jobs to bulk?")).contains("1 job stays (import). Running")
			.doesNotContain("leaves out");
		page.inspect("move-flood");
		page.completeBulkAction("Move 29 jobs");

		// One import in each queue ends. Without the move, all would end before a mail.
		Polling.await("an import in each queue").until(() -> this.importsThatMayEnd.getQueueLength() == 2);
		this.importsThatMayEnd.release(2);
		Polling.await("the mails").until(() -> this.done.stream().filter("mail"::equals).count() == 2);
		assertAllDone(32);
	}

	@Test
	void pausedJobsMoveOnceTheOtherQueuePausesThemToo() throws Exception {
		this.jobs.partPauses().pause(QueuePart.ofType("default", "mail"), AUDIT);
		UUID id = enqueue("mail", "default");
		this.workers.deploy(this.handlers, ONE_SLOT);
		page.open("jobs?queue=default").click("Move…");
		this.browser.choose("To queue", "bulk");
		this.browser.click("Continue");
		assertThat(this.browser.awaitText("Nothing to do")).contains("Pause that type or key in bulk too");
		page.inspect("move-paused");
		this.browser.click("Open it");
		this.browser.awaitText("What happened");
		this.browser.click("Pause type…");
		page.confirm("Pause");
		this.browser.awaitText("The jobs are paused");
		this.browser.click("Close");

		this.browser.click("Move…");
		moveTo("bulk", "Move 1 job");
		assertThat(this.jobs.find(id).orElseThrow().queue()).isEqualTo("bulk");
		assertThat(this.jobs.holds(List.of(id)).get(id)).extracting(JobHold::kind).contains("paused-part");
		this.jobs.partPauses().list().forEach((pause) -> this.jobs.partPauses().resume(pause.part(), AUDIT));
		assertAllDone(1);
	}

	@Test
	void jobsOfAnOrderedKeyStay() throws Exception {
		this.workers.deploy(this.handlers, "workhorse.worker.queues.default.ordered=true",
				"workhorse.worker.queues.bulk.concurrency=1");
		page.bean(Queue.class)
			.enqueue("mail", "mail", EnqueueOptions.defaults().concurrencyKey("acme").delay(Duration.ofHours(1)));
		page.open("jobs?type=mail").click("Move…");
		this.browser.choose("To queue", "bulk");
		this.browser.click("Continue");
		assertThat(this.browser.awaitText("Nothing to do")).contains("1 job stays (mail). In an ordered queue");
	}

	@Test
	void jobMovesToAQueueThatGetsItsWorkerLater() throws Exception {
		UUID id = enqueue("mail", "default");
		page.open("job/" + id).click("Move…");
		this.browser.awaitText("Found no other queue");
		this.browser.fill("Name of the queue", "bulk");
		this.browser.click("Continue");
		assertThat(this.browser.awaitText("Move 1 job to bulk?")).contains("No live node runs these jobs");
		page.completeBulkAction("Move 1 job");
		this.workers.deploy(this.handlers, "workhorse.worker.queues.default.concurrency=0",
				"workhorse.worker.queues.bulk.concurrency=1");
		assertAllDone(1);
	}

	@Test
	void anotherQueueCanBeTypedBesideTheOfferedOnes() throws Exception {
		this.workers.deploy(this.handlers, ONE_SLOT);
		UUID id = enqueue("mail", "newsletters");
		page.open("job/" + id).click("Move…");
		this.browser.choose("To queue", "Another queue…");
		this.browser.fill("Name of the queue", "later");
		this.browser.click("Continue");
		this.browser.awaitText("Move 1 job to later?");
		page.completeBulkAction("Move 1 job");
		assertThat(this.jobs.find(id).orElseThrow().queue()).isEqualTo("later");
	}

	@Test
	void urgentJobOvertakesABackfill() throws Exception {
		UUID urgent = enqueueBehindImports();
		page.open("job/" + urgent).awaitText("What happened");
		page.inspect("job-actions");
		changePriority("100", "Change the priority of 1 job");
		this.browser.awaitText("by ada: 0 to 100: ticket 4711");
		assertAllDone(4);
		assertThat(this.done).containsExactly("import", "mail", "import", "import");
	}

	@Test
	void allJobsOfASearchGetAPriority() throws Exception {
		enqueueBehindImports();
		enqueue("mail", "default");
		page.open("jobs?type=mail").awaitText("2 jobs");
		page.inspect("list-actions");
		changePriority("5", "Change the priority of 2 jobs");
		assertAllDone(5);
		assertThat(this.done).containsExactly("import", "mail", "mail", "import", "import");
	}

	private UUID enqueueBehindImports() {
		for (int i = 0; i < 3; i++) {
			enqueue("import", "default");
		}
		startWithARunningImport();
		return enqueue("mail", "default");
	}

	private void startWithARunningImport() {
		this.workers.deploy(this.handlers, ONE_SLOT);
		Polling.await("a running import").until(this.importsThatMayEnd::hasQueuedThreads);
	}

	private List<String> offeredQueues() throws Exception {
		this.browser.awaitText("To queue");
		return this.browser
			.run("[...document.querySelectorAll('dialog option:enabled')].map(({ text }) => text).join('\\n')")
			.asText()
			.lines()
			.toList();
	}

	private void moveTo(String queue, String command) throws Exception {
		this.browser.choose("To queue", queue);
		this.browser.click("Continue");
		this.browser.awaitText(command + " to " + queue + "?");
		page.completeBulkAction(command);
	}

	private void changePriority(String priority, String command) throws Exception {
		this.browser.click("Change priority…");
		this.browser.fill("Priority", priority);
		this.browser.click("Continue");
		this.browser.awaitText(command + " to " + priority + "?");
		page.inspect("change-priority");
		page.completeBulkAction(command);
	}

	private HandlerDefinition handler(String type) {
		return HandlerDefinition.of(type, String.class, (payload, job) -> {
			if (type.equals("import")) {
				this.importsThatMayEnd.acquire();
			}
			return this.done.add(type);
		});
	}

	private static UUID enqueue(String type, String queue) {
		return page.bean(Queue.class).enqueue(type, type, EnqueueOptions.defaults().queue(queue));
	}

	private void assertAllDone(int count) {
		this.importsThatMayEnd.release(count);
		Polling.await("the jobs").until(this.jobs::countLive, List::isEmpty);
		Polling.await("the end of all issues").until(() -> this.jobs.issues().items(), List::isEmpty);
		assertThat(this.done).hasSize(count);
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WebNode {

	}

}
