package dev.workhorse.docs.pausing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueuePart;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Delivers webhooks to customers, of whom one may be suspended or overloaded.
 */
@Component
class Webhooks {

	private final Endpoints endpoints = new Endpoints();

	private final JdbcTemplate jdbc;

	private final Jobs jobs;

	Webhooks(JdbcTemplate jdbc, Jobs jobs) {
		this.jdbc = jdbc;
		this.jobs = jobs;
	}

	// tag::suspend[]
	@Transactional
	void suspend(String customer, Audit audit) {
		this.jdbc.update("update customer set suspended = true where name = ?", customer);
		this.jobs.partPauses().pause(QueuePart.ofKey("webhooks", customer), audit);
	}
	// end::suspend[]

	// tag::handler[]
	@JobHandler("webhook.deliver")
	void deliver(Webhook webhook) {
		int status = this.endpoints.post(webhook);
		if (status == 429 || status == 503) {
			throw RetryLaterException.pausingKey("The endpoint answered " + status, Duration.ofMinutes(5));
		}
		if (status >= 400) {
			throw new IllegalStateException("The endpoint answered " + status);
		}
	}
	// end::handler[]

	Endpoints endpoints() {
		return this.endpoints;
	}

	record Webhook(String customer, int number) {
	}

	/**
	 * Refuses the webhooks of the customer that the test has named.
	 */
	static final class Endpoints {

		final List<Webhook> calls = new ArrayList<>();

		String overloaded;

		int post(Webhook webhook) {
			this.calls.add(webhook);
			return (webhook.customer().equals(this.overloaded)) ? 429 : 200;
		}

	}

}
