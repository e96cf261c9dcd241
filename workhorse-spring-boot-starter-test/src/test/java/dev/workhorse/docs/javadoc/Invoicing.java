package dev.workhorse.docs.javadoc;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.recurring.Occurrence;
import dev.workhorse.recurring.Recurring;

import org.springframework.transaction.annotation.Transactional;

/**
 * The payloads and bean methods that the Javadoc shows.
 */
class Invoicing {

	private final Queue queue;

	private final Billing billing;

	Invoicing(Queue queue, Billing billing) {
		this.queue = queue;
		this.billing = billing;
	}

	@Transactional
	public UUID approve(long invoiceId) {
		EnqueueOptions once = EnqueueOptions.idempotencyKey("capture:" + invoiceId);
		return this.queue.enqueue("invoice.capture", invoiceId, once);
	}

	@JobHandler(value = "invoice.capture", maxAttempts = 5, executionTimeout = "30s")
	public void capture(long invoiceId, JobContext job) {
		this.billing.charge(invoiceId, job.jobId());
	}

	@JobHandler("invoice.settle")
	public void settle(long id, JobContext job) {
		String receipt = job.effect("charge", String.class, () -> this.billing.charge(id, job.jobId()));
		job.sleep("cooling-off", Duration.ofDays(14));
		this.billing.archive(receipt);
	}

	@JobHandler("invoices.remind")
	@Recurring(cron = "0 0 6 * * MON-FRI", zone = "Europe/Berlin")
	public void remind(Occurrence occurrence) {
		this.billing.remindOfInvoicesDueBy(occurrence.planned());
	}

	@JobType(value = "invoice.send", ttl = "7d", queue = "mail")
	record SendInvoice(@JobKey long invoiceId, String address) {
	}

	@JobType("payment.book")
	record BookPayment(@JobKey String paymentId, long cents) {
	}

	static class Billing {

		final List<String> calls = new ArrayList<>();

		String charge(long invoiceId, UUID idempotencyKey) {
			this.calls.add("charge " + invoiceId + " as " + idempotencyKey);
			return "receipt " + invoiceId;
		}

		void archive(String receipt) {
			this.calls.add("archive " + receipt);
		}

		void remindOfInvoicesDueBy(Instant time) {
			this.calls.add("remind " + time);
		}

	}

}
