package dev.workhorse.autoconfigure.actuate;

import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.workflow.SignalWait;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for answering jobs that wait for a signal.
 */
class SignalsPageIntegrationTests {

	@RegisterExtension
	static final PageFixture page = new PageFixture(Expenses.class);

	private final Workflows workflows = page.bean(Workflows.class);

	@Test
	void operatorAnswersInTheListAndOnTheJob() throws Exception {
		UUID job = page.bean(Queue.class).enqueue("expense.approve", 1);
		awaitStep(job, "manager");
		Browser browser = page.open("signals");
		browser.awaitText("expense.approve");
		page.inspect("signals");
		answer(browser, "{\"amuont\": 1.10}");
		browser.awaitText("send the members amount. The job keeps waiting.");
		page.inspect("signal-refused");
		awaitStep(job, "manager");
		page.open("signals").awaitText("expense.approve");
		answer(browser, "{\"amount\": 1.10}");
		browser.awaitText("The signal was sent.");
		awaitStep(job, "finance");
		page.open("job/" + job).awaitText("review: ticket 4711");
		page.inspect("signal-job");
		post(job, "'step': 'finance', 'payload': '[]'");
		browser.awaitText("discarded");
		awaitStep(job, "finance");
		answer(browser, "{\"amount\": 2}");
		assertThat(this.workflows.await(job, String.class, Polling.TIMEOUT)).isEqualTo("1.10 and 2");
	}

	@Test
	void staleAndInvalidAnswersAreNotSent() throws Exception {
		UUID job = page.bean(Queue.class).enqueue("expense.approve", 1);
		assertThat(post(job, "'key': 'k', 'payload': {'amount': 1}")).contains("accepted");
		awaitStep(job, "finance");
		assertThat(post(job, "'key': 'k', 'payload': {'amount': 1}")).contains("replayed");
		assertThat(post(job, "'key': 'k', 'payload': '1'")).contains("conflict");
		assertThat(post(job, "'step': 'manager'")).contains("not-waiting");
		assertThat(post(job, "'payload': 'yes'")).startsWith("400").contains("'payload' must be JSON");
		assertThat(post(job, "'paylod': '{}'")).startsWith("400").contains("'paylod' is not supported");
		assertThat(post(UUID.randomUUID(), "'payload': '{}'")).startsWith("404");
		Jobs jobs = page.bean(Jobs.class);
		jobs.cancel(job, new Audit("operator", "test"));
		assertThat(post(job, "'payload': '{}'")).contains("already-finished");
		assertThat(jobs.timeline(job)).extracting(TimelineEntry::kind).containsOnlyOnce("signal");
	}

	private static void answer(Browser browser, String payload) throws Exception {
		browser.click("Answer…");
		browser.fill("Payload (JSON)", payload);
		page.confirm("Send the signal");
	}

	private void awaitStep(UUID job, String step) {
		Polling.await(step)
			.until(() -> this.workflows.signalWait(job).map(SignalWait::step), Optional.of(step)::equals);
	}

	private static String post(UUID job, String members) throws Exception {
		String port = page.context().getEnvironment().getProperty("local.server.port");
		HttpRequest request = HttpRequest
			.newBuilder(URI.create("http://localhost:%s/actuator/workhorse/jobs/%s/signals".formatted(port, job)))
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(("{'signal': 'review', " + members + "}").replace('\'', '\"')))
			.build();
		HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
		return response.statusCode() + " " + response.body();
	}

	record Decision(BigDecimal amount) {
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Expenses {

		@JobHandler("expense.approve")
		String approve(JobContext job) {
			Decision first = job.awaitSignal("manager", "review", Decision.class, Duration.ofDays(3));
			Decision second = job.awaitSignal("finance", "review", Decision.class, Duration.ofDays(3));
			return first.amount() + " and " + second.amount();
		}

	}

}
