package dev.workhorse.docs.examples;

import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.docs.examples.Outside.Mails;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.workflow.Workflows;

import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
class InvoiceDocuments {

	private final Queue queue;

	private final Workflows workflows;

	private final Mails mails;

	InvoiceDocuments(Queue queue, Workflows workflows, Mails mails) {
		this.queue = queue;
		this.workflows = workflows;
		this.mails = mails;
	}

	// tag::after[]
	@Transactional
	UUID issue(long invoice) {
		UUID pdf = this.queue.enqueue("invoice.render", invoice, EnqueueOptions.idempotencyKey("render-" + invoice));
		return this.queue.enqueue("invoice.send", invoice, EnqueueOptions.idempotencyKey("send-" + invoice).after(pdf));
	}

	@JobHandler("invoice.send")
	void send(long invoice, JobContext job) {
		String file = this.workflows.prerequisites(job.jobId()).findFirst().orElseThrow().result(String.class);
		this.mails.send("invoice-" + invoice, "Your invoice: " + file);
	}
	// end::after[]

	@JobHandler("invoice.render")
	String render(long invoice) {
		return invoice + ".pdf";
	}

}
