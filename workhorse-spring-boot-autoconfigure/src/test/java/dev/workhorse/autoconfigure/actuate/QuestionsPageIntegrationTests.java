package dev.workhorse.autoconfigure.actuate;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import javax.sql.DataSource;

import dev.workhorse.Queue;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.workflow.Question;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.Assert;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for answering questions on the page, and from scripts.
 */
@Tag(Kind.BROWSER)
class QuestionsPageIntegrationTests {

	@RegisterExtension
	static final PageFixture page = new PageFixture(Console.class);

	private static final String MARKUP = "<b>Grace</b> Hopper";

	private static final Audit GRACE = new Audit("grace", "checked");

	private static Workhorse worker;

	private final Workflows workflows = page.bean(Workflows.class);

	@BeforeAll
	static void startTheNodeWithTheHandler() {
		worker = Workhorse.builder(page.bean(DataSource.class))
			.handler(HandlerDefinition.of("support.agent", Object.class, (ticket, job) -> {
				Duration days = Duration.ofDays(3);
				Decision first = job.ask("refund-1", new Refund(MARKUP, "A-1001", "DE89", null), Decision.class, days);
				Decision second = job.ask("refund-2", new Refund(MARKUP, "A-2002", "DE89", null), Decision.class, days);
				return first.euros() + " and " + second.euros();
			}))
			.build();
		worker.start();
	}

	@AfterAll
	static void stopTheNodeWithTheHandler() {
		worker.stop(Duration.ZERO);
	}

	@AfterEach
	void cancelOpenQuestions() {
		this.workflows.signalWaits(null, 100)
			.items()
			.forEach((wait) -> page.bean(Jobs.class).cancel(wait.jobId(), GRACE));
	}

	@Test
	void questionStandsMaskedAboveItsFormAndStaysOpenAfterADiscardedAnswer() throws Exception {
		UUID job = enqueue();
		awaitQuestion(job, "refund-1");
		Browser browser = page.open("signals");
		assertThat(browser.awaitText("A-1001")).contains(MARKUP, "refund-1").doesNotContain("DE89", "question/");
		page.inspect("questions");
		browser.click("Answer…");
		browser.fill("euros", "-1");
		assertThat(browser.run("document.querySelector('dialog').innerText").asText())
			.containsSubsequence("T-17", "Question", "A-1001", "euros")
			.contains(MARKUP)
			.doesNotContain("DE89");
		page.confirm("Send the answer");
		browser.awaitText("Refused: 'euros' must not be negative. The job keeps waiting.");
		page.inspect("question-refused");
		browser.fill("euros", "40");
		browser.click("Send the answer");
		browser.awaitText("The answer was sent.");
		awaitQuestion(job, "refund-2");
		String shown = page.open("job/" + job).awaitText("A-2002");
		page.inspect("question-job");
		assertThat(browser.run("document.querySelector('.timeline').innerText").asText()).containsSubsequence(
				"Answer to refund-1 sent, and discarded", "Question refund-1 answered", "by ada", "40");
		assertThat(shown)
			.contains("Waiting for the answer to the question refund-2", MARKUP, "Waiting for an answer: refund-1")
			.doesNotContain("DE89", "question/");
	}

	@Test
	void staleFormDoesNotAnswerTheNextQuestion() throws Exception {
		UUID job = enqueue();
		UUID first = awaitQuestion(job, "refund-1");
		Browser browser = page.open("job/" + job);
		browser.click("Answer…");
		browser.fill("euros", "2");
		this.workflows.answer(first, new Decision(1), GRACE);
		UUID second = awaitQuestion(job, "refund-2");
		page.confirm("Send the answer");
		browser.awaitText("Not sent: grace has already answered.");
		browser.fill("euros", "1");
		browser.click("Send the answer");
		browser.awaitText("Not sent again: grace has already answered the same.");
		assertThat(this.workflows.question(job).map(Question::id)).contains(second);
	}

	@Test
	void questionOfAJobThatIsNotWaitingCanBeAnswered() throws Exception {
		UUID job = enqueue();
		awaitQuestion(job, "refund-1");
		Jobs jobs = page.bean(Jobs.class);
		jobs.pause("default", GRACE);
		try {
			jobs.runNow(job, GRACE);
			assertThat(page.open("job/" + job).awaitText("A-1001")).contains("Answer…");
		}
		finally {
			jobs.resume("default");
		}
	}

	@Test
	void scriptReadsAQuestionAndAnswersItById() throws Exception {
		UUID job = enqueue();
		UUID first = awaitQuestion(job, "refund-1");
		assertThat(send(request("signal-waits/" + job)))
			.contains("\"questionId\":\"" + first, "\"question\":{", "A-1001", "answerSchema")
			.doesNotContain("DE89");
		assertThat(post("jobs/" + job + "/signals", "'signal': 'refund-1', 'payload': {'euros': 1}")).startsWith("400")
			.contains("question");
		assertThat(answer(first, "{'euros': 'all'}")).startsWith("400").contains("'payload.euros' must be");
		assertThat(answer(job, "{'euros': 1}")).startsWith("404");
		assertThat(answer(first, "{'euros': 1}")).contains("accepted");
		UUID second = awaitQuestion(job, "refund-2");
		assertThat(answer(first, "{'euros': 1}")).contains("replayed");
		assertThat(answer(first, "{'euros': 2}")).contains("conflict");
		page.bean(Jobs.class).cancel(job, GRACE);
		Polling.await("the cancellation")
			.until(() -> page.bean(Jobs.class).find(job).orElseThrow().finishedAt() != null);
		assertThat(answer(second, "{'euros': 2}")).contains("already-finished");
		new JdbcTemplate(page.bean(DataSource.class))
			.update("update workhorse.job_wait set until = since where question_id = ?", second);
		assertThat(answer(second, "{'euros': 2}")).contains("timed-out");
	}

	@Test
	void nullMemberOfAQuestionIsShown() throws Exception {
		UUID job = enqueue();
		awaitQuestion(job, "refund-1");
		assertThat(send(request("signal-waits/" + job))).contains("\"voucher\":null");
		assertThat(page.open("job/" + job).awaitText("A-1001")).containsPattern("voucher\\s+null");
	}

	private static UUID enqueue() {
		return page.bean(Queue.class).enqueue("support.agent", Map.of("ticket", "T-17"));
	}

	private UUID awaitQuestion(UUID job, String name) {
		return Polling.await(name)
			.until(() -> this.workflows.question(job).filter((question) -> question.name().equals(name)),
					Optional::isPresent)
			.orElseThrow()
			.id();
	}

	private static String answer(UUID question, String payload) throws Exception {
		return post("questions/" + question, "'action': 'answer', 'payload': " + payload);
	}

	private static String post(String path, String members) throws Exception {
		return send(request(path).header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(("{" + members + "}").replace('\'', '"'))));
	}

	private static HttpRequest.Builder request(String path) {
		String port = page.context().getEnvironment().getProperty("local.server.port");
		return HttpRequest.newBuilder(URI.create("http://localhost:%s/actuator/workhorse/%s".formatted(port, path)));
	}

	private static String send(HttpRequest.Builder request) throws Exception {
		HttpResponse<String> response = HttpClient.newHttpClient()
			.send(request.build(), HttpResponse.BodyHandlers.ofString());
		return response.statusCode() + " " + response.body();
	}

	record Refund(String customer, String order, String iban, String voucher) {
	}

	record Decision(int euros) {

		Decision {
			Assert.isTrue(euros >= 0, "'euros' must not be negative");
		}

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Console {

		@Bean
		SanitizingFunction ibans() {
			return SanitizingFunction.sanitizeValue().ifKeyEndsWith("iban");
		}

	}

}
