package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.RetryPolicy;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.view.OperatorJobs;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A flood, a hang with a timeout, a revoked API key, a bad node and an outage happen at
 * once, beside a paused customer. An operator follows the button of each row.
 */
@Tag(Kind.BROWSER)
class FiveIncidentsPageIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(WebNode.class, "workhorse.worker.enabled=false",
			"spring.datasource.hikari.maximum-pool-size=16");

	private static final Duration HOUR = Duration.ofHours(1);

	private static final EnqueueOptions DEFAULTS = EnqueueOptions.defaults();

	private static final String[] HEALTHY_NODE = { "workhorse.worker.name=shop@a", "spring.application.version=1.7.2",
			"workhorse.worker.queues.imports.concurrency=4", "workhorse.worker.queues.pdf.concurrency=10",
			"workhorse.worker.queues.mail.concurrency=2" };

	private final JdbcTemplate jdbc = page.bean(JdbcTemplate.class);

	private final OperatorJobs jobs = page.bean(OperatorJobs.class);

	private final Deployment workers = new Deployment(page.bean(DataSource.class));

	private final Browser browser = page.browser();

	private final IssueEntries rows = new IssueEntries(page);

	private final CompletableFuture<Void> renderer = new CompletableFuture<>();

	private final Semaphore importsThatMayEnd = new Semaphore(0);

	private final Set<String> repaired = ConcurrentHashMap.newKeySet();

	private long enqueued;

	@AfterEach
	void stopWorkers() throws Exception {
		this.browser.open("about:blank");
		this.renderer.complete(null);
		this.workers.close();
	}

	@Test
	void fiveRowsFitALaptopWithStoppedWorkOnTopAndEachButtonLeadsToItsEnd() throws Exception {
		causeTheIncidents();
		assertOneScreen();
		endTheHang();
		endTheFlood();
		stopTheBadNode();
		renewTheApiKey();
		endTheOutage();
		repairTheRenderer();

		assertThat(page.open("").awaitText("Some work is paused")).contains("Paused: 1 key.");
		page.inspect("five-incidents-ended");
		resume("the key hooli");
		Polling.await("all jobs").until(this.jobs::countLive, List::isEmpty);
		assertThat(this.jobs.countFinished()).containsEntry(JobState.SUCCEEDED, this.enqueued);
		page.open("").awaitText("Everything is on time");
	}

	private void causeTheIncidents() {
		for (String queue : List.of("default", "imports", "mail", "pdf")) {
			this.jobs.partPauses().pause(QueuePart.ofKey(queue, "hooli"), new Audit("bob", "unpaid invoice"));
			enqueue("label.print", 1, DEFAULTS.queue(queue).concurrencyKey("hooli"));
		}
		enqueue("ledger.post", 11, DEFAULTS);
		enqueue("tax.report", 10, DEFAULTS);
		this.workers.start(List.of(failing("ledger.post", "No trust store"), failing("tax.report", "No trust store")),
				"workhorse.worker.name=shop@b", "spring.application.version=1.8.0");
		awaitCount(21, "job_run where state = 'scheduled'");

		// Only the healthy node serves these queues.
		enqueue("ledger.post", 1, DEFAULTS.queue("mail"));
		enqueue("tax.report", 1, DEFAULTS.queue("mail"));
		enqueue("mail.send", 15, DEFAULTS.queue("mail"));
		enqueue("import", 60, DEFAULTS.queue("imports").concurrencyKey("globex"));
		enqueue("pdf.render", 14, DEFAULTS.queue("pdf"));
		enqueue("crm.sync", 12, DEFAULTS.concurrencyKey("initech"));
		// Otherwise the imports would count as hanging.
		this.jdbc.update(
				"insert into workhorse.longest_run (type, run_ms, noted_at) values ('import', ?, workhorse.clock())",
				HOUR.toMillis());
		this.workers.start(handlers(Duration.ofSeconds(2)), HEALTHY_NODE);
		awaitCount(21 + 15 + 10 + 12, "job_run where state = 'scheduled' and concurrency_key is distinct from 'hooli'");
		awaitCount(10, "lingering_handler");
		awaitCount(4, "job_run where state = 'running'");
		awaitCount(2, "job_outcome");
		enqueue("label.print", 2, DEFAULTS.queue("pdf").concurrencyKey("stark"));
		enqueue("label.print", 3, DEFAULTS.queue("imports").concurrencyKey("acme"));
		this.workers.pass(Duration.ofMinutes(3));
	}

	private void assertOneScreen() throws Exception {
		assertThat(page.open("").awaitText("Five issues need attention")).contains("Paused: 1 key.")
			.containsOnlyOnce("hooli");
		assertThat(this.jobs.issues().items()).hasSize(21);
		assertThat(this.rows.headlines()).containsExactly("Stopped: pdf hangs and is late",
				"Failing: 15 × mail.send are being retried", "Failing: 12 × crm.sync are being retried",
				"Failing: 2 job types fail on shop@b", "Warning: imports is late");
		for (boolean dark : List.of(false, true)) {
			this.browser.look(1280, 720, dark);
			this.browser.screenshot("five-incidents-" + ((dark) ? "dark" : "light"));
			assertThat(this.browser.run("document.querySelector('.pauses').getBoundingClientRect().bottom").asInt())
				.isLessThanOrEqualTo(720);
		}
		page.inspect("five-incidents");
		assertThat(this.browser.text()).doesNotContain("10 × tax.report");
		assertThat(page.unfoldIssues()).contains("10 × tax.report");
		page.inspect("five-incidents-unfolded");
	}

	private void endTheHang() throws Exception {
		takeStep("pause pdf.render", "Pause type…");
		confirmPause();
		this.rows.read("pdf hangs");
		page.inspect("five-incidents-release");
		takeStep("pdf hangs", "Release the handlers…");
		page.confirm("Release");
		this.browser.awaitText("Released the handlers of 10 jobs.");
		awaitCount(0, "job_run where concurrency_key = 'stark'");
	}

	private void endTheFlood() throws Exception {
		takeStep("imports is late", "Let keys take turns…");
		page.confirm("Apply");
		this.browser.awaitText("now take turns");
		// The node learns of the limit at its next poll.
		Polling.await("the other customer").pollInterval(Duration.ofSeconds(1)).until(() -> {
			this.importsThatMayEnd.release();
			return count("job_run where concurrency_key = 'acme'") == 0;
		});
		assertThat(count("job_run where concurrency_key = 'globex'")).isGreaterThan(20);
		this.importsThatMayEnd.release(60);
		awaitCount(0, "job_run where type = 'import'");
	}

	private void stopTheBadNode() throws Exception {
		takeStep("fail on shop@b", "Compare nodes");
		Polling.await("the nodes").until(() -> this.browser.run("document.title").asText().startsWith("Nodes"));
		this.workers.stopOldest();
		takeStep("shop@b has stopped", "Retry all now…");
		runNow(11, "ledger.post");
		takeStep("shop@b has stopped", "Retry all now…");
		runNow(10, "tax.report");
	}

	private void renewTheApiKey() throws Exception {
		takeStep("The key initech", "Pause key…");
		assertThat(this.browser.awaitText("Only jobs of the type crm.sync")).doesNotContain("Their types");
		page.inspect("five-incidents-pause-key");
		confirmPause();
		enqueue("label.print", 1, DEFAULTS.concurrencyKey("initech"));
		awaitCount(0, "job_run where type = 'label.print' and concurrency_key = 'initech'");
		this.repaired.add("crm.sync");
		takeStep("The key initech", "Show pauses");
		this.browser.awaitText("latest first");
		resume("crm.sync with the key initech");
		this.rows.read("The key initech");
		this.rows.choose("Retry all now…");
		runNow(12, "crm.sync");
	}

	private void endTheOutage() throws Exception {
		takeStep("mail.send are being retried", "View");
		assertThat(this.browser.awaitText("15 jobs found.")).contains("503");
		this.repaired.add("mail.send");
		this.rows.read("mail.send are being retried");
		this.rows.choose("Retry all now…");
		runNow(15, "mail.send");
	}

	private void repairTheRenderer() throws Exception {
		this.rows.read("10 × pdf.render released and not returned");
		this.renderer.complete(null);
		awaitCount(0, "lingering_handler");
		// The jobs must not time out on a slow machine.
		this.workers.stop();
		this.workers.start(handlers(HOUR), HEALTHY_NODE);
		resume("pdf.render in pdf");
		this.rows.read("pdf.render are being retried");
		this.rows.choose("Retry all now…");
		runNow(10, "pdf.render");
	}

	private List<HandlerDefinition> handlers(Duration timeout) {
		return List.of(working("label.print"), working("ledger.post"), working("tax.report"),
				failing("mail.send", "503 Service Unavailable"), failing("crm.sync", "401 The API key was revoked"),
				HandlerDefinition.of("pdf.render", String.class, (name, job) -> this.renderer.join())
					.executionTimeout(timeout)
					.retryPolicy(RetryPolicy.fixed(HOUR)),
				HandlerDefinition.of("import", String.class, (name, job) -> {
					this.importsThatMayEnd.acquire();
					return name;
				}));
	}

	private static HandlerDefinition working(String type) {
		return HandlerDefinition.of(type, String.class, (name, job) -> name);
	}

	private HandlerDefinition failing(String type, String message) {
		return HandlerDefinition.of(type, String.class, (name, job) -> {
			if (!this.repaired.contains(type)) {
				throw new IllegalStateException(message);
			}
			return name;
		}).retryPolicy(RetryPolicy.fixed(HOUR));
	}

	private void enqueue(String type, int count, EnqueueOptions options) {
		for (int i = 0; i < count; i++) {
			page.bean(Queue.class).enqueue(type, "no. " + this.enqueued++, options);
		}
	}

	private void takeStep(String row, String button) throws Exception {
		this.rows.read(row);
		assertThat(this.rows.button()).isEqualTo(button);
		this.rows.choose(button);
	}

	private void confirmPause() throws Exception {
		page.confirm("Pause");
		this.browser.awaitText("The jobs are paused");
		this.browser.click("Close");
	}

	private void resume(String pause) throws Exception {
		this.rows.resume(pause);
		this.browser.awaitText("Resumed ");
	}

	private void runNow(int jobs, String type) throws Exception {
		page.completeBulkAction("Run " + jobs + " jobs now");
		awaitCount(0, "job_run where type = '%s'".formatted(type));
	}

	private void awaitCount(int expected, String rows) {
		Polling.await(expected + " in " + rows).until(() -> count(rows), (found) -> found == expected);
	}

	private int count(String rows) {
		return this.jdbc.queryForObject("select count(*) from workhorse." + rows, Integer.class);
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WebNode {

	}

}
