package dev.workhorse.autoconfigure.actuate;

import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.Period;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.workhorse.Queue;
import dev.workhorse.autoconfigure.internal.handler.SignalPayloadValidator;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.StarterWiring;
import dev.workhorse.internal.view.OperatorWorkflows;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.TimelineEntry;
import dev.workhorse.payload.Jackson2PayloadCodec;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.Browser;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.workflow.SignalWait;
import dev.workhorse.workflow.Workflows;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.Max;
import org.jspecify.annotations.Nullable;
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
 * Tests for answering jobs that wait for a signal.
 */
@Tag(Kind.BROWSER)
class SignalsPageIntegrationTests {

	@RegisterExtension
	static final PageFixture page = new PageFixture(Console.class);

	private static final Duration DAYS = Duration.ofDays(3);

	private static Workhorse worker;

	private final OperatorWorkflows workflows = page.bean(OperatorWorkflows.class);

	@BeforeAll
	static void startTheNodeWithTheHandlers() {
		// The page's node has no handler, and its mapper does not rename members.
		WorkhorseBuilder builder = Workhorse.builder(page.bean(DataSource.class))
			.codec(new Jackson2PayloadCodec(JsonMapper.builder()
				.findAndAddModules()
				.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
				.disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
						SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
				.build()));
		StarterWiring.of(builder)
			.answerValidator(new SignalPayloadValidator(page.context().getAutowireCapableBeanFactory()));
		worker = builder
			.handler(HandlerDefinition.of("refund", Object.class,
					(refund, job) -> job.awaitSignal("review", Review.class, DAYS).toString()))
			.handler(HandlerDefinition.of("expense.approve", Object.class,
					(expense, job) -> job.awaitSignal("manager", "review", Decision.class, DAYS).amount() + " and "
							+ job.awaitSignal("finance", "review", Decision.class, DAYS).amount()))
			.handler(HandlerDefinition.of("late", Object.class, (request, job) -> {
				String review = job.awaitSignal("review", String.class, DAYS);
				page.bean(Workflows.class).signal(job.jobId(), "withdraw", "too late");
				return review;
			}))
			.handler(HandlerDefinition.of("verdict", Object.class,
					(request, job) -> job.awaitSignal("review", Verdict.class, DAYS).name()))
			.handler(HandlerDefinition.of("visit", Object.class,
					(request, job) -> job.awaitSignal("review", Visit.class, DAYS).toString()))
			.build();
		worker.start();
	}

	@AfterAll
	static void stopTheNodeWithTheHandlers() {
		worker.stop(Duration.ZERO);
	}

	@Test
	void signalAfterTheLastWaitIsNamedOnceTheJobHasSucceeded() throws Exception {
		UUID job = page.bean(Queue.class).enqueue("late", "request");
		this.workflows.signal(job, "review", "first");
		this.workflows.await(job, String.class, Polling.TIMEOUT);
		assertThat(page.open("job/" + job).awaitText("The job ended without reading 1 signal: withdraw."))
			.contains("Signal review answered step review", "Signal withdraw sent, and not read");
		page.inspect("unread-signal");
	}

	@AfterEach
	void cancelOpenRequests() {
		this.workflows.signalWaits(null, 100)
			.items()
			.forEach((wait) -> page.bean(Jobs.class).cancel(wait.jobId(), new Audit("test", "done")));
	}

	@Test
	void operatorApprovesOneOfFiveRefundsInFiveClicks() throws Exception {
		List<UUID> refunds = Stream
			.of("Grace Hopper", "Alan Turing", "Mary Jackson", "Edsger Dijkstra", "Barbara Liskov")
			.map(this::refund)
			.toList();
		Browser browser = page.open("overview");
		browser.click("Signals");
		assertThat(browser.awaitText("Barbara Liskov")).contains("Grace Hopper", "Alan Turing").doesNotContain("DE89");
		page.inspect("signals");
		browser.click("Answer…");
		browser.choose("verdict", "APPROVED"); // two clicks
		assertThat(browser.run("document.querySelector('dialog').innerText").asText())
			.contains("Grace Hopper", "120.90", "pay_on (optional)")
			.doesNotContain("DE89", "Alan Turing", "amount (optional)");
		browser.fill("amount", "49.90");
		page.confirm("Send the answer");
		browser.awaitText("The answer was sent.");
		assertThat(this.workflows.await(refunds.get(0), String.class, Polling.TIMEOUT))
			.isEqualTo("Review[verdict=APPROVED, amount=49.90, payOn=null, account=null, items=null]");
		assertThat(page.open("job/" + refunds.get(0)).awaitText("Signal review answered step review"))
			.containsSubsequence("by ada: ticket 4711", "amount", "49.90", "verdict", "APPROVED");
		page.inspect("signal-job");
		page.open("job/" + refunds.get(1)).click("Answer…");
		browser.awaitText("Send the answer");
		assertThat(browser.run("document.querySelector('[name=reason]').value").asText()).isEmpty();
	}

	@Test
	void wrongAnswersAreRefusedInTheDialogWhichKeepsWhatWasTyped() throws Exception {
		UUID job = refund("Grace Hopper");
		Browser browser = page.open("job/" + job);
		browser.click("Answer…");
		browser.choose("verdict", "REJECTED");
		browser.fill("amount", "-1");
		browser.fill("iban", "FR76");
		browser.click("Add to items");
		browser.fill("items 1", "1,5");
		page.confirm("Send the answer");
		browser.awaitText("items 1 must be a whole number");
		assertThat(browser.takeComplaints()).singleElement().asString().contains("400");
		assertThat(browser.run("document.activeElement.value").asText()).isEqualTo("1,5");
		assertThat(this.workflows.sentSignals(job, null, 1).items()).isEmpty();
		page.inspect("signal-refused");
		browser.fill("items 1", "2");
		Polling.await("the corrected field")
			.until(() -> browser.run("document.querySelector('dialog').innerText").asText(),
					(text) -> !text.contains("whole number"));
		assertThat(browser.run("document.querySelectorAll('[aria-invalid=true]').length").asInt()).isZero();
		browser.click("Send the answer");
		browser.awaitText("Refused: 'amount' must not be negative. The job keeps waiting.");
		awaitStep(job, "review");
		browser.fill("amount", "5000");
		browser.fill("items 1", "11");
		browser.click("Send the answer");
		assertThat(browser.awaitText("amount must be at most 1000")).contains("items 1 must be at most 10");
		assertThat(browser.run("document.activeElement.value").asText()).isEqualTo("5000");
		page.inspect("signal-invalid");
		awaitStep(job, "review");
		browser.fill("items 1", "2");
		browser.fill("amount", "0");
		browser.click("Edit as JSON");
		browser.click("Send the answer");
		assertThat(browser.awaitText("answered step review")).contains("sent, and discarded", "account.iban");
		assertThat(this.workflows.await(job, String.class, Polling.TIMEOUT))
			.endsWith("amount=0, payOn=null, account=Account[iban=FR76], items=[2]]");
		assertThat(browser.run("document.querySelector('.timeline').innerText").asText()).doesNotContain("FR76");
	}

	@Test
	void secondOperatorIsToldWhoAnswered() throws Exception {
		UUID job = page.bean(Queue.class).enqueue("expense.approve", 1);
		awaitStep(job, "manager");
		Browser browser = page.open("job/" + job);
		browser.click("Answer…");
		browser.fill("amount", "2");
		assertThat(post(job, "'step': 'manager', 'by': 'grace', 'payload': {'amount': 1}")).contains("accepted");
		page.confirm("Send the answer");
		browser.awaitText("Not sent: grace has already answered.");
		assertThat(this.workflows.sentSignals(job, null, 10).items()).hasSize(1);
	}

	@Test
	void oneOfConcurrentAnswersToAStepIsAccepted() throws Exception {
		UUID job = page.bean(Queue.class).enqueue("expense.approve", 1);
		awaitStep(job, "manager");
		ExecutorService operators = Executors.newCachedThreadPool();
		List<Future<String>> outcomes = operators.invokeAll(IntStream.range(0, 4)
			.<Callable<String>>mapToObj(
					(amount) -> () -> post(job, "'step': 'manager', 'payload': {'amount': " + amount + "}"))
			.toList());
		operators.shutdown();
		assertThat(outcomes).extracting(Future::get)
			.filteredOn((outcome) -> !outcome.matches(".*(conflict|not-waiting).*"))
			.singleElement()
			.asString()
			.contains("accepted");
	}

	@Test
	void waitOfAnEarlierReleaseIsAnsweredAsJson() throws Exception {
		UUID job = page.bean(Queue.class).enqueue("expense.approve", 1);
		awaitStep(job, "manager");
		new JdbcTemplate(page.bean(DataSource.class)).update("update workhorse.job_wait set answer_schema = null");
		Browser browser = page.open("signals");
		browser.click("Answer…");
		browser.fill("Answer (JSON)", "{\"amount\": 1.10}");
		page.confirm("Send the answer");
		awaitStep(job, "finance");
		assertThat(post(job, "'payload': {'amount': true}")).startsWith("400")
			.contains("'payload.amount' must be a number");
		assertThat(post(job, "'payload': {'amount': 2}")).contains("accepted");
		assertThat(this.workflows.await(job, String.class, Polling.TIMEOUT)).isEqualTo("1.10 and 2");
		page.open("job/" + job).awaitText("answered step finance");
		assertThat(browser.run("[...document.querySelectorAll('.timeline dt')].map((name) => name.offsetHeight < 30)"))
			.as("names fit on one line")
			.hasToString("[true,true]");
	}

	@Test
	void staleAndInvalidAnswersAreNotSent() throws Exception {
		UUID job = page.bean(Queue.class).enqueue("expense.approve", 1);
		assertThat(post(job, "'key': 'k', 'payload': {'amount': 1}")).contains("accepted");
		awaitStep(job, "finance");
		assertThat(post(job, "'key': 'k', 'payload': {'amount': 1}")).contains("replayed");
		assertThat(post(job, "'key': 'k', 'payload': '1'")).contains("conflict");
		assertThat(post(job, "'step': 'manager'")).contains("not-waiting");
		assertThat(post(job, "'payload': 'yes'")).startsWith("400").contains("'payload' must be an object");
		assertThat(post(job, "'payload': '{yes'")).startsWith("400").contains("'payload' must be JSON");
		assertThat(post(job, "'paylod': '{}'")).startsWith("400").contains("'paylod' is not supported");
		assertThat(post(UUID.randomUUID(), "'payload': '{}'")).startsWith("404");
		Jobs jobs = page.bean(Jobs.class);
		jobs.cancel(job, new Audit("operator", "test"));
		assertThat(post(job, "'payload': '{}'")).contains("already-finished");
		assertThat(jobs.timeline(job)).extracting(TimelineEntry::kind).containsOnlyOnce("signal");
	}

	@Test
	void repeatedRequestWithoutAKeyDoesNotAnswerTheNextStep() throws Exception {
		UUID job = page.bean(Queue.class).enqueue("expense.approve", 1);
		assertThat(post(job, "'payload': {'amount': 1}")).contains("accepted");
		awaitStep(job, "finance");
		assertThat(post(job, "'payload': {'amount': 1}")).contains("already-sent");
		assertThat(this.workflows.sentSignals(job, null, 10).items()).hasSize(1);
	}

	@Test
	void wordWithoutQuotesAnswersAnAwaitedEnum() throws Exception {
		UUID posted = ask("verdict");
		assertThat(post(posted, "'payload': 'MAYBE'")).startsWith("400").contains("APPROVED", "REJECTED");
		assertThat(post(posted, "'payload': 'APPROVED'")).contains("accepted");
		assertThat(this.workflows.await(posted, String.class, Polling.TIMEOUT)).isEqualTo("APPROVED");
		UUID typed = ask("verdict");
		Browser browser = page.open("job/" + typed);
		browser.click("Answer…");
		browser.click("Edit as JSON");
		browser.fill("Answer (JSON)", "rejected");
		page.confirm("Send the answer");
		assertThat(this.workflows.await(typed, String.class, Polling.TIMEOUT)).isEqualTo("REJECTED");
	}

	@Test
	void formReadsShortDurationsAndWordsButNoImpossibleAnswer() throws Exception {
		UUID job = ask("visit");
		Browser browser = page.open("job/" + job);
		browser.click("Answer…");
		browser.fill("length", "90m");
		browser.fill("notice", "2d 4h");
		browser.fill("repeat", "2w");
		browser.fill("note", "approved");
		page.confirm("Send the answer");
		browser.awaitText("the check threw NullPointerException");
		awaitStep(job, "review");
		browser.fill("day", "31.02.2030");
		browser.click("Send the answer");
		browser.awaitText("day is not accepted: \"31.02.2030\" is not a valid LocalDate");
		page.inspect("signal-date");
		awaitStep(job, "review");
		browser.fill("day", "28.02.2030");
		browser.click("Send the answer");
		assertThat(this.workflows.await(job, String.class, Polling.TIMEOUT))
			.isEqualTo("Visit[length=PT1H30M, notice=PT52H, repeat=P14D, note=approved, day=2030-02-28]");
	}

	private UUID ask(String type) {
		UUID job = page.bean(Queue.class).enqueue(type, 1);
		awaitStep(job, "review");
		return job;
	}

	private UUID refund(String customer) {
		UUID job = page.bean(Queue.class)
			.enqueue("refund", Map.of("customer", customer, "order", "A-" + Math.floorMod(customer.hashCode(), 10_000),
					"total", new BigDecimal(customer.length() + "0.90"), "currency", "EUR", "iban", "DE89"));
		awaitStep(job, "review");
		return job;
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

	enum Verdict {

		APPROVED, REJECTED

	}

	record Review(Verdict verdict, @Max(value = 1000, message = "must be at most {value}") BigDecimal amount,
			@Nullable LocalDate payOn, @Nullable Account account,
			@Nullable List<@Max(value = 10, message = "must be at most {value}") Integer> items) {

		Review {
			Assert.isTrue(amount.signum() >= 0, "'amount' must not be negative");
		}

	}

	record Visit(Duration length, Duration notice, Period repeat, Object note,
			@JsonFormat(pattern = "dd.MM.yyyy") @Nullable LocalDate day) {

		@AssertTrue
		boolean isOnAWeekday() {
			return this.day.getDayOfWeek().compareTo(DayOfWeek.SATURDAY) < 0;
		}

	}

	record Account(String iban) {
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
