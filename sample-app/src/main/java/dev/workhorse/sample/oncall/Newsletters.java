package dev.workhorse.sample.oncall;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;

/**
 * Sends mail through a provider that may be down. The handler does nothing about that:
 * the breaker of the queue {@code mail}, in {@code application.properties}, pauses the
 * queue and resumes it when a probe succeeds.
 */
@Component
class Newsletters {

	private final Queue queue;

	private final StagedFaults faults;

	Newsletters(Queue queue, StagedFaults faults) {
		this.queue = queue;
		this.faults = faults;
	}

	void sendTo(Customer customer) {
		this.queue.enqueue(new Newsletter(customer.id(), customer.email()),
				EnqueueOptions.defaults().tags(customer.tag()));
	}

	@JobHandler(retryPolicy = "fixed:PT5S")
	void send(Newsletter newsletter, JobContext job) {
		this.faults.callMailProvider();
		job.log("Sent to " + newsletter.to());
	}

	/**
	 * A newsletter to send.
	 *
	 * @param customer the reader's id, if she is a customer
	 * @param to the address
	 */
	@JobType(value = "newsletter.send", queue = "mail")
	record Newsletter(@ConcurrencyKey @Nullable String customer, String to) {

	}

}
