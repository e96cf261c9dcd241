package dev.workhorse.docs.expenses;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.JobItem;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.WaitTimeoutException;
import dev.workhorse.operations.Audit;
import dev.workhorse.workflow.SignalOptions;
import dev.workhorse.workflow.Workflows;

import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * The manual's examples of results, questions, signals and batch handlers.
 */
@SpringBootApplication(proxyBeanMethods = false)
class Expenses {

	final List<List<Email>> sent = new ArrayList<>();

	private final Queue queue;

	private final Workflows workflows;

	Expenses(Queue queue, Workflows workflows) {
		this.queue = queue;
		this.workflows = workflows;
	}

	// tag::await[]
	Decision submit(Expense expense, String requestKey) {
		// the key must outlast the job, which can wait three days for a review
		Idempotency once = Idempotency.key(requestKey).ttl(Duration.ofDays(7));
		UUID jobId = this.queue.enqueue(expense, EnqueueOptions.idempotency(once));
		return this.workflows.await(jobId, Decision.class, Duration.ofSeconds(10));
	}
	// end::await[]

	// tag::ask[]
	@JobHandler
	Decision review(Expense expense, JobContext job) {
		if (expense.euros() < 100) {
			return Decision.APPROVED;
		}
		try {
			return job.ask("review", expense, Decision.class, Duration.ofDays(3));
		}
		catch (WaitTimeoutException ex) {
			throw new PermanentFailureException("Nobody reviewed the expense", ex);
		}
	}
	// end::ask[]

	// tag::answer[]
	Optional<ReviewForm> show(UUID jobId) {
		return this.workflows.question(jobId)
			.map((question) -> new ReviewForm(question.id(), question.content(Expense.class)));
	}

	void decide(UUID questionId, Decision decision, Audit audit) {
		this.workflows.answer(questionId, decision, audit);
	}
	// end::answer[]

	// tag::signal[]
	@JobHandler
	String reimburse(Reimbursement reimbursement, JobContext job) {
		return job.awaitSignal("settled", String.class, Duration.ofDays(14));
	}

	void onBankMessage(UUID jobId, String messageId, String reference) {
		this.workflows.signal(jobId, "settled", reference, SignalOptions.idempotencyKey(messageId));
	}
	// end::signal[]

	// tag::batch[]
	@JobHandler(batch = 100, linger = "200ms")
	void send(List<JobItem<Email>> items) {
		Set<Email> rejected = sendAll(items.stream().map(JobItem::payload).toList());
		for (JobItem<Email> item : items) {
			if (rejected.contains(item.payload())) {
				item.fail(new PermanentFailureException("Address rejected"));
			}
		}
	}
	// end::batch[]

	private Set<Email> sendAll(List<Email> emails) {
		this.sent.add(emails);
		return emails.stream().filter((email) -> !email.to().contains("@")).collect(Collectors.toSet());
	}

	enum Decision {

		APPROVED, REJECTED

	}

	@JobType("expense.review")
	record Expense(int euros) {
	}

	record ReviewForm(UUID questionId, Expense expense) {
	}

	@JobType("expense.reimburse")
	record Reimbursement(int euros) {
	}

	@JobType("email.send")
	record Email(String to) {
	}

}
