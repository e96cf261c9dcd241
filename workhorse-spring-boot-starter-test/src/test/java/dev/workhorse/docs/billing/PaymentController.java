package dev.workhorse.docs.billing;

import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;

import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PaymentController {

	private final Queue queue;

	PaymentController(Queue queue) {
		this.queue = queue;
	}

	@PostMapping("/payments")
	UUID pay(Idempotency key, @RequestBody Payment payment) {
		return this.queue.enqueue("payment.capture", payment, EnqueueOptions.idempotency(key));
	}

	record Payment(long billId) {
	}

}
