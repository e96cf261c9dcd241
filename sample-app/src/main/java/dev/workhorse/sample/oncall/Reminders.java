package dev.workhorse.sample.oncall;

import java.time.Duration;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.workhorse.ConcurrencyKey;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import org.jspecify.annotations.Nullable;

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
		this.queue.enqueue(new Reminder(customer.id(), customer.email()),
				EnqueueOptions.defaults().tags(customer.tag()).delay(delay));
	}

	@JobHandler
	String send(Reminder reminder) {
		return "Reminded " + reminder.to();
	}

	/**
	 * A reminder to send.
	 *
	 * @param customer her id, which the jobs of earlier releases lack
	 * @param to her address
	 */
	@JobType("reminder.send")
	record Reminder(@ConcurrencyKey @Nullable String customer, String to) {

		// Jobs outlive a deployment, and earlier releases stored only the address.
		@JsonCreator(mode = JsonCreator.Mode.DELEGATING)
		static Reminder ofAddress(String to) {
			return new Reminder(null, to);
		}

	}

}
