package dev.workhorse.docs.guide;

import dev.workhorse.handler.JobHandler;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

// tag::handler[]
@Component
class OrderMails {

	private final JdbcTemplate jdbc;

	private final MailClient client;

	OrderMails(JdbcTemplate jdbc, MailClient client) {
		this.jdbc = jdbc;
		this.client = client;
	}

	@JobHandler(maxAttempts = 10, executionTimeout = "1m")
	void send(SendMail mail) {
		String email = this.jdbc.queryForObject("select email from shop_order where id = ?", String.class,
				mail.orderId());
		// the same id at every attempt, so the provider can drop a repeat
		this.client.send("order-" + mail.orderId() + "-" + mail.template(), email, mail.template());
	}

}
// end::handler[]
