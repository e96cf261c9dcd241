package dev.workhorse.docs;

import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.Recover;
import org.springframework.retry.annotation.Retryable;
import org.springframework.scheduling.annotation.Async;

/**
 * Work that {@code @Async} and Spring Retry run.
 */
class AsyncWelcomes {

	private final Mails mails;

	AsyncWelcomes(Mails mails) {
		this.mails = mails;
	}

	@Async
	@Retryable(maxAttempts = 4, backoff = @Backoff(delay = 100))
	public void welcome(long customerId) {
		this.mails.welcome(customerId);
	}

	@Recover
	public void giveUp(RuntimeException ex, long customerId) {
		this.mails.tellSupport(customerId);
	}

	interface Mails {

		void welcome(long customerId);

		void tellSupport(long customerId);

	}

}
