package dev.workhorse.docs.guide;

import java.util.UUID;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.EnqueueIdempotencyConflictException;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;

import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

// tag::webhook[]
@RestController
class PaymentWebhook {

	private final Queue queue;

	PaymentWebhook(Queue queue) {
		this.queue = queue;
	}

	@PostMapping("/payments")
	UUID receive(@RequestBody Payment payment) {
		return this.queue.enqueue(payment);
	}

	@ExceptionHandler(EnqueueIdempotencyConflictException.class)
	ProblemDetail refuse() {
		return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, "This payment was reported with other values.");
	}

	@JobType(value = "payment.book", ttl = "7d")
	record Payment(@JobKey String paymentId, @ConcurrencyKey String customer, long orderId, long cents) {
	}

}
// end::webhook[]
