package dev.workhorse.docs.expenses;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.Queue;
import dev.workhorse.docs.expenses.Expenses.Decision;
import dev.workhorse.docs.expenses.Expenses.Email;
import dev.workhorse.docs.expenses.Expenses.Expense;
import dev.workhorse.docs.expenses.Expenses.Reimbursement;
import dev.workhorse.docs.expenses.Expenses.ReviewForm;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.CrashTest;
import dev.workhorse.test.JobFailedException;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.workflow.AnswerRefusedException;
import dev.workhorse.workflow.AwaitTimeoutException;
import dev.workhorse.workflow.JobNotSucceededException;
import dev.workhorse.workflow.Question;
import dev.workhorse.workflow.SignalOptions;
import dev.workhorse.workflow.SignalOutcome;
import dev.workhorse.workflow.Workflows;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for results, questions, signals and batches in a test without workers.
 */
@JdbcTest
@AutoConfigureWorkhorse(strict = true)
@Tag(Kind.DOCS)
class ExpensesIntegrationTests {

	private static final Duration HOUR = Duration.ofHours(1);

	private static final Audit GRACE = new Audit("grace", "Over budget");

	@Autowired
	private Expenses expenses;

	@Autowired
	private Queue queue;

	@Autowired
	private Workflows workflows;

	@Autowired
	private JobTester jobs;

	@Test
	void awaitRunsTheJobInTheTransactionOfTheTest() {
		assertThat(this.expenses.submit(new Expense(5), "small")).isEqualTo(Decision.APPROVED);
	}

	@CrashTest
	void awaitTimesOutAtOnceUntilTheQuestionIsAnswered() {
		UUID job = this.queue.enqueue(new Expense(500));
		assertThatExceptionOfType(AwaitTimeoutException.class)
			.isThrownBy(() -> this.workflows.await(job, Decision.class, HOUR));
		ReviewForm form = this.expenses.show(job).orElseThrow();
		assertThat(form.expense()).isEqualTo(new Expense(500));
		this.expenses.decide(form.questionId(), Decision.REJECTED, GRACE);
		assertThat(this.workflows.awaitAsync(job, Decision.class, HOUR)).isCompletedWithValue(Decision.REJECTED);
	}

	@Test
	void repeatAtTheEndOfTheWaitStartsNoSecondReview() {
		for (int i = 0; i < 2; i++) {
			assertThatExceptionOfType(AwaitTimeoutException.class)
				.isThrownBy(() -> this.expenses.submit(new Expense(500), "large"));
			this.jobs.advance(Duration.ofHours(35));
		}
		assertThat(this.workflows.signalWaits(null, 10).items()).hasSize(1);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void signalThatTheJobNeverReadsIsNamed(CapturedOutput output) {
		UUID job = this.queue.enqueue(new Reimbursement(500));
		this.workflows.signal(job, "withdraw", "by mistake");
		this.jobs.runDue();
		assertThat(output + this.jobs.toString()).as("while it can still read it").doesNotContain("without reading");
		this.expenses.onBankMessage(job, "m-1", "R-7");
		this.jobs.runDue();
		String unread = "(%s) succeeded without reading its signals [withdraw]".formatted(job);
		assertThat(output).containsOnlyOnce(unread);
		assertThat(this.jobs.toString()).contains(unread);
	}

	@Test
	void signalsOfAnErasedJobAreNotTakenForUnread(@Autowired Jobs operations) {
		Audit audit = new Audit("grace", "test");
		UUID job = this.queue.enqueue(new Reimbursement(500));
		this.expenses.onBankMessage(job, "m-1", "R-7");
		this.jobs.runDue();
		operations.erase(JobSearch.all().among(List.of(job)), audit);
		assertThat(this.jobs.toString()).doesNotContain("without reading");
	}

	@Test
	void wrongAnswerIsRefusedAsWithAWorker() {
		UUID job = this.queue.enqueue(new Expense(500));
		this.jobs.advance(HOUR);
		UUID question = this.workflows.question(job).orElseThrow().id();
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.workflows.answer(question, "MAYBE", GRACE))
			.withMessageContaining("\"APPROVED\" or \"REJECTED\"");
		this.workflows.answer(question, "REJECTED", GRACE);
		assertThat(this.workflows.await(job, Decision.class, HOUR)).isEqualTo(Decision.REJECTED);
		assertThat(this.workflows.answer(question, Decision.REJECTED, GRACE)).isEqualTo(SignalOutcome.REPLAYED);
		assertThat(this.jobs.toString()).doesNotContain("without reading");
	}

	@Test
	void wrongSignalIsRefusedAsWithAWorker() {
		UUID job = this.queue.enqueue(new Reimbursement(500));
		this.jobs.advance(HOUR);
		SignalOptions typed = SignalOptions.defaults().refuseIfUnreadable();
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.workflows.signal(job, "settled", List.of(), typed))
			.withMessageContaining("must be text");
		this.workflows.signal(job, "settled", "R-7", typed);
		assertThat(this.workflows.await(job, String.class, HOUR)).isEqualTo("R-7");
	}

	// tag::test[]
	@Test
	void largeExpenseWaitsForItsReview() {
		UUID job = this.queue.enqueue(new Expense(500));
		this.jobs.runDue(); // the handler starts, and asks

		Question question = this.workflows.question(job).orElseThrow();
		this.workflows.answer(question.id(), Decision.REJECTED, new Audit("grace", "Over budget"));

		Decision result = this.workflows.await(job, Decision.class, Duration.ofSeconds(1));
		assertThat(result).isEqualTo(Decision.REJECTED);
	}
	// end::test[]

	@Test
	void expenseThatNobodyReviewsFails() {
		UUID job = this.queue.enqueue(new Expense(500));
		this.jobs.advance(Duration.ofDays(2));
		UUID question = this.expenses.show(job).orElseThrow().questionId();
		this.jobs.ignoringFailures().advance(Duration.ofDays(2));
		assertThatExceptionOfType(AnswerRefusedException.class)
			.isThrownBy(() -> this.expenses.decide(question, Decision.APPROVED, GRACE))
			.withMessageContaining("timed out");
		assertThat(this.jobs).hasFailed(Expense.class).withError(PermanentFailureException.class);
	}

	@Test
	void signalThatIsSentBeforeTheJobStartsIsKept() {
		UUID job = this.queue.enqueue(new Reimbursement(500));
		this.expenses.onBankMessage(job, "m-1", "R-7");
		this.expenses.onBankMessage(job, "m-1", "R-7");
		assertThat(this.workflows.await(job, String.class, HOUR)).isEqualTo("R-7");
	}

	@Test
	void batchLingerIsSkippedAndAnyFailedItemFailsTheTest() {
		UUID good = this.queue.enqueue(new Email("billing@example.com"));
		UUID bad = this.queue.enqueue(new Email("nowhere"));
		assertThatExceptionOfType(JobFailedException.class).isThrownBy(this.jobs::runDue)
			.havingCause()
			.withMessage("Address rejected");
		assertThat(this.expenses.sent).extracting(List::size).containsExactly(2);
		assertThat(this.workflows.awaitAsync(good, Void.class, HOUR)).isCompleted();
		assertThatExceptionOfType(JobNotSucceededException.class)
			.isThrownBy(() -> this.workflows.await(bad, Void.class, HOUR));
	}

	@Test
	@Transactional(propagation = Propagation.NOT_SUPPORTED)
	void awaitInATransactionOfTheApplicationFailsAsInProduction(@Autowired TransactionTemplate transaction) {
		assertThatIllegalStateException()
			.isThrownBy(() -> transaction.execute((status) -> this.expenses.submit(new Expense(5), "small")))
			.withMessageContaining("inside a transaction");
	}

}
