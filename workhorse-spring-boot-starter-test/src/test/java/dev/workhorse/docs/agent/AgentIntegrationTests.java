package dev.workhorse.docs.agent;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.Queue;
import dev.workhorse.docs.agent.DeployedAgent.Version;
import dev.workhorse.docs.agent.SupportAgent.Decision;
import dev.workhorse.docs.agent.SupportAgent.Request;
import dev.workhorse.docs.agent.SupportAgent.Ticket;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobState;
import dev.workhorse.operations.JobStep;
import dev.workhorse.operations.Jobs;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.CrashTest;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.workflow.AnswerRefusedException;
import dev.workhorse.workflow.Question;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.test.context.ContextConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The recipe of {@code docs/recipes/agent.md}.
 */
@JdbcTest
@AutoConfigureWorkhorse(strict = true)
@ContextConfiguration(
		classes = { DeployedAgent.class, OrderTools.class, ScriptedModel.class, Shop.class, Helpdesk.class })
@Tag(Kind.DOCS)
class AgentIntegrationTests {

	private static final Audit AUDIT = new Audit("ada", "The customer has called");

	private static final String NOT_APPROVED = "Error: This was not approved";

	@Autowired
	private Queue queue;

	@Autowired
	private JobTester tester;

	@Autowired
	private Jobs jobs;

	@Autowired
	private Workflows workflows;

	@Autowired
	private DeployedAgent agent;

	@Autowired
	private ScriptedModel model;

	@Autowired
	private Shop shop;

	@Autowired
	private Helpdesk helpdesk;

	@BeforeEach
	void reset() {
		this.agent.version = Version.FIRST;
		this.model.calls = 0;
		this.shop.reset();
		this.helpdesk.assigned.clear();
	}

	// tag::crash[]
	@CrashTest
	void approvedRefundIsPaidOnce() {
		UUID id = this.queue.enqueue(new Ticket(1, 42, "refund 500"));
		this.tester.runDue();
		Question question = this.workflows.question(id).orElseThrow();
		this.workflows.answer(question.id(), new Decision(true), new Audit("ada", "The parcel is lost"));
		this.tester.runDue();
		assertThat(this.shop.refunds.values()).containsExactly(500L);
	}
	// end::crash[]

	@Test
	void refundWaitsForItsApprovalAndNoRoundIsRepeated() {
		UUID id = start(42, "track", "refund 500");
		assertThat(state(id)).isEqualTo(JobState.WAITING);
		assertThat(this.shop.refunds).isEmpty();
		assertThat(question(id).content(Request.class)).isEqualTo(new Request(42, "refund", "{\"cents\":500}"));
		decide(id, true);
		assertThat(results(id)).containsExactly("Order 42 is lost", "Refunded 500 for order 42");
		assertThat(this.model.calls).isEqualTo(3);
		assertThat(this.jobs.steps(id)).extracting(JobStep::name)
			.containsExactly("model-1", "tool-1.1", "model-2", "approve-2.1", "tool-2.1", "model-3");
	}

	@Test
	void refusalIsHandedToTheModel() {
		UUID id = start(42, "refund 500");
		decide(id, false);
		assertThat(results(id)).containsExactly(NOT_APPROVED);
		assertThat(this.shop.refunds).isEmpty();
	}

	@Test
	void questionWithoutAnAnswerIsARefusalAfterThreeDays() {
		UUID id = start(42, "refund 500");
		UUID question = question(id).id();
		this.tester.advance(Duration.ofDays(3).plusMillis(1));
		assertThat(results(id)).containsExactly(NOT_APPROVED);
		assertThatExceptionOfType(AnswerRefusedException.class).isThrownBy(() -> answer(question, true));
		assertThat(this.shop.refunds).isEmpty();
	}

	@Test
	void secondClickDoesNotApproveTheNextRefund() {
		UUID id = start(42, "refund 500 & refund 700");
		UUID first = question(id).id();
		answer(first, true);
		answer(first, true);
		assertThat(this.shop.refunds.values()).containsExactly(500L);
		decide(id, true);
		assertThat(this.shop.refunds.values()).containsExactly(500L, 700L);
	}

	@Test
	void refundThatTheShopRefusedIsNotPaidAfterTheNextWait() {
		UUID id = start(42, "refund 5000", "refund 500");
		decide(id, true);
		this.shop.limit = 10_000;
		decide(id, true);
		assertThat(results(id)).containsExactly("Error: The amount is too high", "Refunded 500 for order 42");
		assertThat(this.shop.refunds.values()).containsExactly(500L);
	}

	@Test
	void mistakesOfTheModelAreHandedBack() {
		UUID id = start(42, "teleport", "track oops", "refund \"many\"", "refund", "refund 500");
		decide(id, true);
		decide(id, true);
		decide(id, true);
		assertThat(results(id)).hasSize(5)
			.startsWith("Error: There is no such tool")
			.filteredOn((result) -> !result.startsWith("Error: "))
			.containsExactly("Refunded 500 for order 42");
	}

	@Test
	void refundWithAnUnknownOutcomeIsRetriedWithItsKey() {
		UUID id = start(42, "refund 500");
		this.shop.losesNextResponse = true;
		this.workflows.answer(question(id).id(), new Decision(true), AUDIT);
		this.tester.ignoringFailures().advance(Duration.ofHours(1));
		assertThat(results(id)).containsExactly("Refunded 500 for order 42");
		assertThat(this.shop.refunds.values()).containsExactly(500L);
	}

	@Test
	void agentThatNeverEndsIsHandedToAPerson() {
		this.queue.enqueue(new Ticket(1, 42, "track\n".repeat(21)));
		this.tester.ignoringFailures().runDue();
		assertThat(this.model.calls).isEqualTo(20);
		assertThat(this.helpdesk.assigned).containsEntry(1L, "No answer after 20 rounds");
	}

	@Test
	void agentThatIsCancelledWhileItWaitsIsHandedToAPerson() {
		UUID id = start(42, "refund 500");
		UUID question = question(id).id();
		this.jobs.cancel(id, AUDIT);
		this.tester.runDue();
		assertThat(state(id)).isEqualTo(JobState.CANCELLED);
		assertThat(this.helpdesk.assigned).containsEntry(1L, AUDIT.reason());
		assertThatExceptionOfType(AnswerRefusedException.class).isThrownBy(() -> answer(question, true));
		assertThat(this.shop.refunds).isEmpty();
	}

	@Test
	void agentThatIsCancelledWhileItRunsBeginsNoFurtherStep() {
		UUID id = this.queue.enqueue(new Ticket(1, 42, "track\ntrack"));
		this.shop.whileTracking = () -> this.jobs.cancel(id, AUDIT);
		this.tester.runDue();
		assertThat(state(id)).isEqualTo(JobState.CANCELLED);
		assertThat(this.model.calls).isEqualTo(1);
		assertThat(this.helpdesk.assigned).containsEntry(1L, AUDIT.reason());
	}

	@Test
	void guardedChangeAppliesFromTheNextRefundOn() {
		UUID id = start(13, "refund 500", "refund 700");
		this.agent.version = Version.GUARDED;
		decide(id, true);
		assertThat(results(id)).containsExactly("Refunded 500 for order 13", NOT_APPROVED);
	}

	@Test
	void changeWithoutAGuardHoldsTheJobUntilTheGuardIsDeployed() {
		UUID id = start(42, "refund 500");
		this.agent.version = Version.UNGUARDED;
		this.workflows.answer(question(id).id(), new Decision(true), AUDIT);
		this.tester.ignoringFailures().runDue();
		assertThat(state(id)).isEqualTo(JobState.SCHEDULED);
		assertThat(this.shop.refunds).isEmpty();
		this.agent.version = Version.GUARDED;
		this.tester.advance(Duration.ofHours(1));
		assertThat(results(id)).containsExactly("Refunded 500 for order 42");
	}

	private UUID start(long order, String... rounds) {
		UUID id = this.queue.enqueue(new Ticket(1, order, String.join("\n", rounds)));
		this.tester.runDue();
		return id;
	}

	private Question question(UUID id) {
		return this.workflows.question(id).orElseThrow();
	}

	private void decide(UUID id, boolean approved) {
		answer(question(id).id(), approved);
	}

	private void answer(UUID question, boolean approved) {
		this.workflows.answer(question, new Decision(approved), AUDIT);
		this.tester.runDue();
	}

	private JobState state(UUID id) {
		return this.jobs.find(id).orElseThrow().state();
	}

	private List<String> results(UUID id) {
		return this.workflows.await(id, String.class, Duration.ZERO).lines().toList();
	}

}
