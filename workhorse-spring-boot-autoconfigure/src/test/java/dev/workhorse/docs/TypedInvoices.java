package dev.workhorse.docs;

import java.math.BigDecimal;
import java.util.UUID;

import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;

class TypedInvoices {

	private final Queue queue;

	TypedInvoices(Queue queue) {
		this.queue = queue;
	}

	@JobType(value = "invoice.overdue", ttl = "P90D")
	record OverdueInvoice(@JobKey long invoiceId, BigDecimal amount) {
	}

	@JobHandler // runs what queue.enqueue(new OverdueInvoice(4711, amount)) has accepted
	String remind(OverdueInvoice invoice) {
		return "reminded of " + invoice.amount();
	}

	UUID remind(long invoiceId, BigDecimal amount) {
		return this.queue.enqueue(new OverdueInvoice(invoiceId, amount));
	}

}
