package dev.workhorse.autoconfigure.actuate;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.TestJobStore;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.PartPause;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An operator for whom keys are masked pauses and resumes a key in three queues.
 */
@Tag(Kind.BROWSER)
class KeyPausesPageIntegrationTests {

	@RegisterExtension
	private static final PageFixture page = new PageFixture(WebNode.class, "workhorse.worker.enabled=false",
			"management.endpoint.workhorse.show-values=never", "spring.datasource.hikari.maximum-pool-size=16");

	private static final Audit AUDIT = new Audit("bob", "unpaid");

	private static volatile String forbiddenPath;

	private final Jobs jobs = page.bean(Jobs.class);

	private final Browser browser = page.browser();

	private final Deployment workers = new Deployment(page.bean(DataSource.class));

	private final CountDownLatch end = new CountDownLatch(1);

	@BeforeEach
	void startWorker() {
		HandlerDefinition slow = HandlerDefinition.of("sync", String.class, (name, job) -> {
			this.end.await();
			return null;
		});
		HandlerDefinition limited = HandlerDefinition.of("webhook", String.class, (name, job) -> {
			throw RetryLaterException.pausingKey("429", Duration.ofHours(1));
		});
		this.workers.add(List.of(slow, limited), "workhorse.worker.queues.default.concurrency=2",
				"workhorse.worker.queues.bulk.concurrency=2", "workhorse.worker.queues.mail.concurrency=2");
	}

	@AfterEach
	void stopWorker() throws Exception {
		this.browser.open("about:blank");
		forbiddenPath = null;
		this.end.countDown();
		this.workers.close();
	}

	@Test
	void keyOfAJobIsPausedAndAbortedInEveryListedQueueAndNoOther() throws Exception {
		List<UUID> ofAcme = List.of(run("default", "acme"), run("mail", "acme"));
		UUID other = run("mail", "globex");
		page.open("job/" + ofAcme.get(0)).click("Pause key…");
		assertThat(this.browser.awaitText("The key ****** in the queues bulk, default, mail"))
			.contains("A sample of jobs and schedules has none");
		send("sync", "added-later", "acme");
		page.confirm("Pause");
		assertThat(this.browser.awaitText("The jobs are paused")).doesNotContain("spelling", "acme");
		assertAcmeIsPausedIn("bulk", "default", "mail");
		this.browser.click("Abort running jobs…");
		page.completeBulkAction("Abort 2 jobs and run again");
		ofAcme.forEach((job) -> TestJobStore.awaitState(page.context(), job, JobState.READY));
		assertThat(this.jobs.find(other).orElseThrow().state()).isEqualTo(JobState.RUNNING);
	}

	@Test
	void keyIsPausedInOneQueueAlone() throws Exception {
		page.bean(Queue.class).enqueue("newsletter", "", EnqueueOptions.defaults().queue("mail"));
		page.bean(Queue.class).enqueue("export", "", EnqueueOptions.defaults().queue("bulk"));
		page.open("job/" + run("bulk", "acme")).click("Pause key…");
		this.browser.awaitText("from a sample: export, newsletter.");
		toggle("Only in the queue bulk");
		assertThat(this.browser.awaitText("The key ****** in the queue bulk")).contains("from a sample: export.");
		page.confirm("Pause");
		this.browser.awaitText("The jobs are paused");
		assertAcmeIsPausedIn("bulk");
	}

	@ParameterizedTest
	@ValueSource(strings = { "acme", "acme\n" })
	void enterPausesTheTypedKeyWithoutALineBreak(String typed) throws Exception {
		run("mail", "acme");
		page.open("queue/default").click("Pause a type or key…");
		this.browser.fill("Your name", "ada");
		this.browser.fill("Reason", "unpaid");
		this.browser.fill("Concurrency key", typed);
		this.browser.awaitText("The key acme in the queues bulk, default, mail");
		page.inspect("pause-typed-key");
		this.browser.focus("Concurrency key");
		this.browser.call("Input.dispatchKeyEvent",
				Map.of("type", "keyDown", "key", "Enter", "windowsVirtualKeyCode", 13, "text", "\r"));
		assertThat(this.browser.awaitText("The jobs are paused")).doesNotContain("spelling");
		assertAcmeIsPausedIn("bulk", "default", "mail");
	}

	@Test
	void keyThatNoQueueHasGetsOneWarning() throws Exception {
		run("mail", "acme");
		page.open("queue/default").click("Pause a type or key…");
		this.browser.fill("Concurrency key", "amce");
		page.confirm("Pause");
		assertThat(this.browser.awaitText("The jobs are paused")).containsOnlyOnce("spelling");
	}

	@Test
	void typeThatNoQueueHasGetsOneWarning() throws Exception {
		run("mail", "acme");
		page.open("queue/default").click("Pause a type or key…");
		this.browser.fill("Job type", "snyc");
		this.browser.fill("Concurrency key", "acme");
		page.confirm("Pause");
		assertThat(this.browser.awaitText("type 'snyc' in these queues")).containsOnlyOnce("spelling");
	}

	@Test
	void secondPauseNamesTheFirstOnce() throws Exception {
		pauseAcmeIn("bulk", "default", "mail");
		page.open("job/" + send("sync", "mail", "acme")).click("Pause key…");
		page.confirm("Pause");
		assertThat(this.browser.awaitText("The pause by bob stands")).containsOnlyOnce("One resume ends both");
		page.inspect("second-pause");
	}

	@Test
	void shorterPauseWarnsOnce() throws Exception {
		pauseAcmeIn("bulk", "default", "mail");
		page.open("job/" + send("sync", "mail", "acme")).click("Pause key…");
		this.browser.focus("Until");
		this.browser.run("document.activeElement.value = '2099-01-01T12:00'");
		page.confirm("Pause");
		assertThat(this.browser.awaitText("The jobs are paused")).containsOnlyOnce("replaces a longer pause");
	}

	@Test
	void typeWithoutAKeyIsPausedOnlyInTheQueueOfTheForm() throws Exception {
		page.open("queue/bulk").click("Pause a type or key…");
		this.browser.fill("Job type", "sync");
		page.confirm("Pause");
		this.browser.awaitText("The jobs are paused");
		assertThat(parts()).containsExactly(QueuePart.ofType("bulk", "sync"));
	}

	@Test
	void resumeFindsThePausesThatTheViewHidesAndLeavesOtherKeys() throws Exception {
		pauseAcmeIn("bulk", "default", "mail");
		this.jobs.partPauses().pause(QueuePart.ofKey("mail", "globex"), AUDIT);
		assertThat(page.open("overview").awaitText("Paused: 2 keys.")).contains("Some work is paused",
				"the key ****** in bulk, default, mail", "the key ****** in mail");
		page.open("queue/bulk").click("Resume…");
		this.browser.awaitText("mail – bob: unpaid");
		this.jobs.partPauses().resume(QueuePart.ofKey("default", "acme"), AUDIT);
		page.confirmWithoutReason("Resume");
		this.browser.awaitText("Resumed this key in bulk, mail. The pause had already ended in default.");
		assertThat(parts()).containsExactly(QueuePart.ofKey("mail", "globex"));
	}

	@Test
	void resumeLeavesAnUncheckedQueueAndThePauseOfAHandler() throws Exception {
		pauseAcmeIn("bulk", "default");
		send("webhook", "mail", "acme");
		Polling.await("the handler's pause").until(() -> parts().size() == 3);
		assertThat(page.open("overview").awaitText("Paused: 1 key.")).contains("bob: unpaid", "the handler of webhook");
		page.open("queue/bulk").click("Resume…");
		this.browser.awaitText("mail – the handler of webhook");
		page.inspect("resume-key");
		toggle("default");
		page.confirmWithoutReason("Resume");
		this.browser.awaitText("Resumed this key in bulk.");
		assertAcmeIsPausedIn("default", "mail");
	}

	@Test
	void queueThatRefusesIsNamedAndTheOthersAreStillPausedAndResumed() throws Exception {
		forbiddenPath = "part-pauses/bulk";
		page.open("job/" + run("mail", "acme")).click("Pause key…");
		page.confirm("Pause");
		assertThat(this.browser.awaitText("Not paused in 1 queue")).contains("Could not pause in the queue bulk");
		assertAcmeIsPausedIn("default", "mail");

		forbiddenPath = "part-pauses/default";
		page.open("queue/mail").click("Resume…");
		page.confirmWithoutReason("Resume");
		this.browser.awaitText("Resumed this key in mail. Could not resume this key in default: You are not allowed");
		assertAcmeIsPausedIn("default");
		assertThat(this.browser.takeComplaints()).hasSize(2).allMatch((complaint) -> complaint.contains("403"));
	}

	@Test
	void keyIsPausedInItsOwnQueueIfTheOthersCannotBeListed() throws Exception {
		forbiddenPath = "key-queues";
		page.open("job/" + run("mail", "acme")).click("Pause key…");
		this.browser.awaitText("Could not list the other queues");
		page.confirm("Pause");
		this.browser.awaitText("The jobs are paused");
		assertAcmeIsPausedIn("mail");
		assertThat(this.browser.takeComplaints()).singleElement().asString().contains("403");
	}

	private void toggle(String checkbox) throws Exception {
		this.browser.focus(checkbox);
		this.browser.run("document.activeElement.click()");
	}

	private static UUID run(String queue, String key) {
		return TestJobStore.awaitState(page.context(), send("sync", queue, key), JobState.RUNNING).id();
	}

	private static UUID send(String type, String queue, String key) {
		return page.bean(Queue.class).enqueue(type, "", EnqueueOptions.defaults().queue(queue).concurrencyKey(key));
	}

	private void pauseAcmeIn(String... queues) {
		Stream.of(queues).forEach((queue) -> this.jobs.partPauses().pause(QueuePart.ofKey(queue, "acme"), AUDIT));
	}

	private void assertAcmeIsPausedIn(String... queues) {
		assertThat(parts()).isEqualTo(Stream.of(queues).map((queue) -> QueuePart.ofKey(queue, "acme")).toList());
	}

	private List<QueuePart> parts() {
		return this.jobs.partPauses().list().stream().map(PartPause::part).toList();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WebNode {

		@Bean
		Filter accessRule() {
			return (request, response, chain) -> {
				if (((HttpServletRequest) request).getRequestURI().equals("/actuator/workhorse/" + forbiddenPath)) {
					((HttpServletResponse) response).setStatus(403);
				}
				else {
					chain.doFilter(request, response);
				}
			};
		}

	}

}
