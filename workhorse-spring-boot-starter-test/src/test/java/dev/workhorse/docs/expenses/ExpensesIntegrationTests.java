package dev.workhorse.docs.expenses;

import java.time.Duration;
import java.util.List;
import java.util.UUID;

import dev.workhorse.InvalidRequestException;
import dev.workhorse.Queue;
import dev.workhorse.docs.expenses.Expenses.Decision;
import dev.workhorse.docs.expenses.Expenses.Email;
import dev.workhorse.docs.expenses.Expenses.Expense;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.JobSearch;
import dev.workhorse.operations.Jobs;
import dev.workhorse.test.AutoConfigureWorkhorse;
import dev.workhorse.test.CrashTest;
import dev.workhorse.test.JobFailedException;
import dev.workhorse.test.JobTester;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.workflow.AwaitTimeoutException;
import dev.workhorse.workflow.JobNotSucceededException;
import dev.workhorse.workflow.SignalOptions;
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
 * Tests for results, signals and batches in a test without workers.
 */
@JdbcTest
@AutoConfigureWorkhorse(strict = true)
@Tag(Kind.DOCS)
class ExpensesIntegrationTests {

	private static final Duration HOUR = Duration.ofHours(1);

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
	void awaitTimesOutAtOnceUntilTheSignalIsSent() {
		UUID job = this.queue.enqueue(new Expense(500));
		assertThatExceptionOfType(AwaitTimeoutException.class)
			.isThrownBy(() -> this.workflows.await(job, Decision.class, HOUR));
		this.expenses.decide(job, Decision.REJECTED, new Audit("manager", "over budget"));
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
		UUID job = this.queue.enqueue(new Expense(500));
		this.workflows.signal(job, "withdraw", "by mistake");
		this.jobs.runDue();
		assertThat(output + this.jobs.toString()).as("while it can still read it").doesNotContain("without reading");
		this.workflows.signal(job, "review", Decision.REJECTED);
		this.jobs.runDue();
		String unread = "(%s) succeeded without reading its signals [withdraw]".formatted(job);
		assertThat(output).containsOnlyOnce(unread);
		assertThat(this.jobs.toString()).contains(unread);
	}

	@Test
	void signalsOfAnErasedJobAreNotTakenForUnread(@Autowired Jobs operations) {
		Audit audit = new Audit("grace", "test");
		UUID job = this.queue.enqueue(new Expense(500));
		this.expenses.decide(job, Decision.REJECTED, audit);
		this.jobs.runDue();
		operations.erase(JobSearch.all().among(List.of(job)), audit);
		assertThat(this.jobs.toString()).doesNotContain("without reading");
	}

	@Test
	void wrongAnswerIsRefusedAsWithAWorker() {
		UUID job = this.queue.enqueue(new Expense(500));
		this.jobs.advance(HOUR);
		SignalOptions typed = SignalOptions.defaults().refuseIfUnreadable();
		assertThatExceptionOfType(InvalidRequestException.class)
			.isThrownBy(() -> this.workflows.signal(job, "review", "MAYBE", typed))
			.withMessageContaining("\"APPROVED\" or \"REJECTED\"");
		this.workflows.signal(job, "review", "REJECTED", typed);
		assertThat(this.workflows.await(job, Decision.class, HOUR)).isEqualTo(Decision.REJECTED);
	}

	@Test
	void largeExpenseWaitsForItsReview() {
		UUID job = this.queue.enqueue(new Expense(500));
		this.jobs.advance(Duration.ofDays(2)); // the handler starts, and waits

		this.expenses.decide(job, Decision.REJECTED, new Audit("grace", "Over budget"));

		Decision result = this.workflows.await(job, Decision.class, Duration.ofSeconds(1));
		assertThat(result).isEqualTo(Decision.REJECTED);
	}

	@Test
	void expenseThatNobodyReviewsFails() {
		this.queue.enqueue(new Expense(500));
		this.jobs.ignoringFailures().advance(Duration.ofDays(4));
		assertThat(this.jobs).hasFailed(Expense.class).withError(PermanentFailureException.class);
	}

	@Test
	void signalThatIsSentBeforeTheJobStartsIsKept() {
		UUID job = this.queue.enqueue(new Expense(500));
		this.workflows.signal(job, "review", Decision.REJECTED);
		assertThat(this.workflows.await(job, Decision.class, HOUR)).isEqualTo(Decision.REJECTED);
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
