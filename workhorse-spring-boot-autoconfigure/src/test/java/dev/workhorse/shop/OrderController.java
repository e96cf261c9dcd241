package dev.workhorse.shop;

import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;

import dev.workhorse.Idempotency;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.workflow.Workflows;

import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderController {

	/** The thread of the last request for a quote. */
	final AtomicReference<Thread> quoting = new AtomicReference<>();

	private final Orders orders;

	private final Workflows workflows;

	OrderController(Orders orders, Workflows workflows) {
		this.orders = orders;
		this.workflows = workflows;
	}

	@PostMapping("/orders")
	UUID order(@RequestParam String order, Idempotency key) {
		return this.orders.order(order, key);
	}

	@PostMapping("/payments")
	void pay(@RequestParam String order, @RequestParam boolean declined) {
		this.orders.pay(order, declined);
	}

	@PostMapping("/quotes")
	String quote(@RequestParam String order, @RequestParam String queue) {
		UUID job = this.orders.quote(order, queue);
		this.quoting.set(Thread.currentThread());
		return this.workflows.await(job, String.class, Polling.TIMEOUT);
	}

}
