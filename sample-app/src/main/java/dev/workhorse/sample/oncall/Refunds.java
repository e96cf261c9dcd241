package dev.workhorse.sample.oncall;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.UUID;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.PermanentFailureException;
import dev.workhorse.handler.WaitTimeoutException;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Asks a person before it refunds. The job holds no thread while it waits, and the page
 * shows the question above a form that it builds from {@link Review}.
 */
@Component
class Refunds {

	private static final Duration TIME_TO_REVIEW = Duration.ofDays(3);

	private final Queue queue;

	Refunds(Queue queue) {
		this.queue = queue;
	}

	UUID request(Customer customer, String orderId, BigDecimal amount, String complaint) {
		// the key must outlast the wait for the review
		Idempotency once = Idempotency.key(orderId + "/refund").ttl(Duration.ofDays(7));
		return this.queue.enqueue(new Refund(customer.id(), orderId, amount, complaint, customer.email()),
				EnqueueOptions.idempotency(once).tags(customer.tag()));
	}

	@JobHandler
	String decide(Refund refund, JobContext job) {
		try {
			Review review = review(refund, job);
			return switch (review.decision()) {
				case APPROVE -> "Refunded %s: %s".formatted(refund.amount(), review.explanation());
				case REJECT -> "Rejected: " + review.explanation();
			};
		}
		catch (WaitTimeoutException ex) {
			throw new PermanentFailureException("Nobody reviewed the refund within three days", ex);
		}
	}

	private static Review review(Refund refund, JobContext job) {
		if (job.changed("review is a question")) {
			return job.ask("approval", refund, Review.class, TIME_TO_REVIEW);
		}
		// a job of an earlier release already waits for this signal
		return job.awaitSignal("review", Review.class, TIME_TO_REVIEW);
	}

	/**
	 * A customer's request for a refund.
	 *
	 * @param customer her id, which the jobs of earlier releases lack
	 * @param orderId the order
	 * @param amount how much she wants back
	 * @param complaint why
	 * @param email her address
	 */
	@JobType("refund.decide")
	record Refund(@ConcurrencyKey @Nullable String customer, String orderId, BigDecimal amount, String complaint,
			String email) {

	}

	/**
	 * The answer. This package is {@code @NullMarked}, so a member is required unless it
	 * is {@code @Nullable}.
	 *
	 * @param decision whether to refund
	 * @param explanation what to tell the customer
	 * @param ticket the ticket at the help desk, if there is one
	 */
	record Review(Decision decision, String explanation, @Nullable String ticket) {

	}

	/**
	 * The choices that the form offers.
	 */
	enum Decision {

		APPROVE, REJECT

	}

}
