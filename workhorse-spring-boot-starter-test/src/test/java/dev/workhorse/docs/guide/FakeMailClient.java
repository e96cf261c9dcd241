package dev.workhorse.docs.guide;

import java.util.HashMap;
import java.util.Map;

import org.springframework.context.annotation.Primary;

// tag::fake[]
@Primary
class FakeMailClient extends MailClient {

	final Map<String, String> sent = new HashMap<>();

	@Override
	void send(String idempotencyKey, String to, String template) {
		if (to.endsWith("@down.example")) {
			throw new IllegalStateException("The mail server is down");
		}
		this.sent.putIfAbsent(idempotencyKey, template + " to " + to);
	}

}
// end::fake[]
