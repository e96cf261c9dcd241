package dev.workhorse.sample.oncall;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.workhorse.Queue;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobFilter;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobSummary;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.PartPause;
import dev.workhorse.operations.QueuePart;
import dev.workhorse.operations.QueuePause;
import dev.workhorse.operations.SearchHit;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.workflow.Question;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

@SpringBootTest(properties = "sample.feed=false")
@AutoConfigureMockMvc
@Transactional
@ExtendWith(OutputCaptureExtension.class)
@Tag(Kind.PROCESS)
class OnCallIntegrationTests {

	private static final Audit OPERATOR = new Audit("ada", "On call");

	@Autowired
	private MockMvcTester shop;

	@Autowired
	private JobTester tester;

	@Autowired
	private Jobs jobs;

	@Autowired
	private Workflows workflows;

	@Autowired
	private JdbcClient jdbc;

	@Test
	void browserGetsAButtonForEachSituationAndCurlGetsText() {
		assertThat(this.shop.get().uri("/").header("Accept", "text/html,*/*;q=0.8"))
			.hasContentTypeCompatibleWith(MediaType.TEXT_HTML)
			.bodyText()
			.contains("action=\"try/outage\"", "action=\"try/approval\"", "action=\"try/workflow\"",
					"action=\"try/pause\"", "action=\"try/slow-down\"", "action=\"try/move\"");
		assertThat(this.shop.get().uri("/").accept(MediaType.ALL)).hasContentTypeCompatibleWith(MediaType.TEXT_PLAIN)
			.bodyText()
			.contains("curl -X POST http://localhost/try/outage", "curl -X POST http://localhost/try/slow-down",
					"curl -X POST http://localhost/try/move");
	}

	@Test
	void outagePausesTheQueueAndHeals(CapturedOutput log) {
		stage("outage");
		this.tester.ignoringFailures().advance(Duration.ofSeconds(20));
		assertThat(this.jobs.pauses()).extracting(QueuePause::queue, QueuePause::source)
			.containsExactly(tuple("mail", "breaker"));
		assertThat(states("newsletter.send")).hasSize(12).doesNotContain(JobState.SUCCEEDED, JobState.FAILED);

		this.jdbc.sql("update staged_outages set ends_at = ends_at - interval '30 seconds'").update();
		this.tester.ignoringFailures().advance(Duration.ofSeconds(20));
		assertThat(this.jobs.pauses()).isEmpty();
		assertThat(states("newsletter.send")).hasSize(12).containsOnly(JobState.SUCCEEDED);
		assertThat(log).contains("Staged: the mail provider").doesNotContain("ERROR", "\tat ");
	}

	@ParameterizedTest
	@CsvSource({ "APPROVE, Refunded 249.90: Sorry", "REJECT, Rejected: Sorry" })
	void refundWaitsForItsReview(Refunds.Decision decision, String result) {
		stage("approval");
		this.tester.advance(Duration.ofDays(1));
		assertThat(states("refund.decide")).containsExactly(JobState.WAITING);
		UUID refund = find(JobFilter.all().ofType("refund.decide")).get(0).id();
		Question question = this.workflows.question(refund).orElseThrow();
		assertThat(question.content(Refunds.Refund.class).amount()).isEqualByComparingTo("249.90");
		this.workflows.answer(question.id(), new Refunds.Review(decision, "Sorry", null), OPERATOR);
		assertThat(this.workflows.await(refund, String.class, Duration.ofSeconds(1))).isEqualTo(result);
	}

	@Test
	void refundOfAnEarlierReleaseStillGetsItsSignal(@Value("${workhorse.schema.name:workhorse}") String schema) {
		stage("approval");
		this.tester.runDue();
		UUID refund = find(JobFilter.all().ofType("refund.decide")).get(0).id();
		// That release has stored only its wait for the signal.
		this.jdbc.sql("delete from %s.checkpoint where job_id = ?".formatted(schema)).param(refund).update();
		this.jdbc.sql("""
				update %s.job_wait
				set name = 'review', event = 'workhorse.signal/' || job_id || '/review', seq = seq - 1, question = null,
				  question_id = null, after_rollback = null
				where job_id = ?""".formatted(schema)).param(refund).update();
		this.workflows.signal(refund, "review", new Refunds.Review(Refunds.Decision.REJECT, "Sorry", null));
		assertThat(this.workflows.await(refund, String.class, Duration.ofSeconds(1))).isEqualTo("Rejected: Sorry");
	}

	@Test
	void runningTheFailedLabelAgainFinishesTheShipment(CapturedOutput log) {
		stage("workflow");
		this.tester.ignoringFailures().runDue();
		assertThat(states("shipment.label")).containsExactlyInAnyOrder(JobState.SUCCEEDED, JobState.FAILED,
				JobState.SUCCEEDED);
		assertThat(states("shipment.book")).containsExactly(JobState.FAILED);
		assertThat(log).contains("ERROR", "The printer jammed").doesNotContain("\tat ");

		find(JobFilter.all().ofType("shipment.label")).stream()
			.filter((label) -> label.state() == JobState.FAILED)
			.forEach((label) -> this.jobs.retry(label.id(), "paper", OPERATOR));
		assertThat(this.tester.ignoringFailures().runDue()).isEqualTo(2);
		assertThat(states("shipment.book")).containsExactly(JobState.SUCCEEDED);
	}

	@Test
	void pausedRemindersWaitWhileTheirQueueGoesOn() {
		stage("pause");
		this.tester.advance(Duration.ofSeconds(7));
		actOnReminders("pause", "type", "reminder.send");
		stage("approval");
		this.tester.advance(Duration.ofMinutes(2));
		assertThat(states("reminder.send")).filteredOn(JobState.SUCCEEDED::equals).hasSize(1);
		assertThat(states("refund.decide")).containsExactly(JobState.WAITING);

		UUID alan = find(JobFilter.all().tagged("customer:alan")).get(0).id();
		actOnReminders("pause", "keyOf", alan);
		actOnReminders("resume", "type", "reminder.send");
		this.tester.runDue();
		assertThat(states("reminder.send")).filteredOn(JobState.SUCCEEDED::equals).hasSize(11);
		actOnReminders("resume", "keyOf", alan);
		this.tester.runDue();
		assertThat(states("reminder.send")).hasSize(12).containsOnly(JobState.SUCCEEDED);
	}

	@Test
	void pausesOfACustomerHoldHerNewsletterRefundAndReminder() {
		for (String queue : List.of("default", "mail")) {
			this.jobs.partPauses().pause(QueuePart.ofKey(queue, "grace"), OPERATOR);
		}
		List.of("outage", "approval", "pause").forEach(this::stage);
		this.tester.ignoringFailures().advance(Duration.ofMinutes(2));
		assertThat(this.jobs.partPauses().list()).extracting(PartPause::waitingJobs).containsExactly(2L, 1L);
	}

	@Test
	void reminderOfAnEarlierReleaseIsSent(@Autowired Queue queue) {
		UUID reminder = queue.enqueue("reminder.send", "ada@example.com");
		this.tester.runDue();
		assertThat(this.jobs.find(reminder).orElseThrow().result()).isEqualTo("\"Reminded ada@example.com\"");
	}

	private void actOnReminders(String action, String member, Object value) {
		assertThat(this.shop.post()
			.uri("/actuator/workhorse/part-pauses/default")
			.contentType(MediaType.APPLICATION_JSON)
			.content("{\"action\": \"%s\", \"%s\": \"%s\"}".formatted(action, member, value))).hasStatusOk();
	}

	@Test
	void operatorSendsANewsletterByHandAndAgain() {
		startNewsletter("{\"action\": \"start\", \"requestId\": \"1\", \"payload\": {\"to\": \"ada@example.com\"}}");
		startNewsletter("{\"action\": \"start\", \"requestId\": \"2\", \"copyOf\": \"%s\"}"
			.formatted(find(JobFilter.all().ofType("newsletter.send")).get(0).id()));
		this.tester.runDue();
		assertThat(states("newsletter.send")).containsExactly(JobState.SUCCEEDED, JobState.SUCCEEDED);
	}

	private void startNewsletter(String request) {
		assertThat(this.shop.post()
			.uri("/actuator/workhorse/new-jobs/newsletter.send")
			.contentType(MediaType.APPLICATION_JSON)
			.content(request)).bodyText().contains("created");
	}

	@Test
	void keyFindsAllJobsOfACustomer() {
		Stream.of("outage", "approval", "workflow").forEach(this::stage);
		assertThat(this.jobs.stream(JobSearch.all().withConcurrencyKey("grace"))).extracting(JobSummary::type)
			.containsExactlyInAnyOrder("newsletter.send", "refund.decide", "shipment.pick", "shipment.label",
					"shipment.label", "shipment.label", "shipment.book");
	}

	private void stage(String situation) {
		assertThat(this.shop.post().uri("/try/" + situation)).hasStatus(HttpStatus.SEE_OTHER)
			.redirectedUrl()
			.matches("http://localhost/actuator/workhorse#/((job|workflow)/[-0-9a-f]{36}|jobs\\?type=reminder.send)?");
	}

	private List<JobState> states(String type) {
		return find(JobFilter.all().ofType(type)).stream().map(JobSummary::state).toList();
	}

	private List<SearchHit> find(JobFilter filter) {
		return this.jobs.stream(JobSearch.of(filter)).toList();
	}

}
