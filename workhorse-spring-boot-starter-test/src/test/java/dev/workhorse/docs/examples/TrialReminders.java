package dev.workhorse.docs.examples;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.docs.examples.Outside.Mails;
import dev.workhorse.handler.JobHandler;

import org.springframework.stereotype.Component;

@Component
class TrialReminders {

	private final Queue queue;

	private final Mails mails;

	TrialReminders(Queue queue, Mails mails) {
		this.queue = queue;
		this.mails = mails;
	}

	// tag::later[]
	UUID trialStarted(long customer) {
		Idempotency once = Idempotency.key("customer-" + customer).scope("trial").ttl(Duration.ofDays(30));
		return this.queue.enqueue("trial.remind", customer,
				EnqueueOptions.idempotency(once).delay(Duration.ofDays(12)));
	}

	@JobHandler("trial.remind")
	void remind(long customer) {
		this.mails.send("trial-" + customer, "Your trial ends in two days");
	}
	// end::later[]

}
