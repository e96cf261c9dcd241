package dev.workhorse.sample.oncall;

import java.time.Duration;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;

import org.springframework.stereotype.Component;

/**
 * Sends payment reminders from the queue that most of the shop's jobs share. The customer
 * is the concurrency key, so an operator can pause all reminders, or those of one
 * customer.
 */
@Component
class Reminders {

	private final Queue queue;

	Reminders(Queue queue) {
		this.queue = queue;
	}

	void sendTo(Customer customer, Duration delay) {
		this.queue.enqueue("reminder.send", customer.email(),
				EnqueueOptions.defaults().concurrencyKey(customer.id()).tags(customer.tag()).delay(delay));
	}

	@JobHandler("reminder.send")
	String send(String to) {
		return "Reminded " + to;
	}

}
