package dev.workhorse.docs.pausing;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.JobType;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.QueuePart;

import org.springframework.stereotype.Component;

/**
 * Delivers webhooks to customers, of whom one may be under maintenance or overloaded.
 */
@Component
class Webhooks {

	private final Endpoints endpoints = new Endpoints();

	private final Jobs jobs;

	Webhooks(Jobs jobs) {
		this.jobs = jobs;
	}

	// tag::pause[]
	void pauseForMaintenance(String customer, Instant until, Audit audit) {
		this.jobs.partPauses().pause(QueuePart.ofKey("webhooks", customer), until, audit);
	}

	// end::pause[]

	// tag::handler[]
	@JobHandler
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

	// tag::pause[]
	@JobType(value = "webhook.deliver", queue = "webhooks")
	record Webhook(@ConcurrencyKey String customer, int number) {
	}
	// end::pause[]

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
