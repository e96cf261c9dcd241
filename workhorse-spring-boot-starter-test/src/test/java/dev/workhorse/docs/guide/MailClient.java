package dev.workhorse.docs.guide;

import dev.workhorse.handler.PermanentFailureException;
import org.slf4j.LoggerFactory;

import org.springframework.stereotype.Component;

// tag::client[]
@Component
class MailClient {

	void send(String idempotencyKey, String to, String template) {
		if (!to.contains("@")) {
			throw new PermanentFailureException("The address is invalid");
		}
		if (to.endsWith("@down.example")) {
			throw new IllegalStateException("The mail server is down");
		}
		LoggerFactory.getLogger(MailClient.class).info("Sent {}", idempotencyKey);
	}

}
// end::client[]
