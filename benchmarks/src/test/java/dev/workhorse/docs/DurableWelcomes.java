package dev.workhorse.docs;

import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.docs.AsyncWelcomes.Mails;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;

/**
 * {@link AsyncWelcomes} after the move.
 */
class DurableWelcomes {

	private final Queue queue;

	private final Mails mails;

	DurableWelcomes(Queue queue, Mails mails) {
		this.queue = queue;
		this.mails = mails;
	}

	public void welcome(long customerId) {
		this.queue.enqueue(new Welcome(customerId));
	}

	@JobHandler(maxAttempts = 4, retryPolicy = "fixed:PT0.1S")
	void send(Welcome welcome) {
		this.mails.welcome(welcome.customerId());
	}

	@JobFailureHandler
	void giveUp(Welcome welcome) {
		this.mails.tellSupport(welcome.customerId());
	}

	@JobType("mail.welcome")
	record Welcome(@JobKey long customerId) {
	}

}
