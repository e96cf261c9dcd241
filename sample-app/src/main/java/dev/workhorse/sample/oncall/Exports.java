package dev.workhorse.sample.oncall;

import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.EnqueueResult;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.operations.Audit;
import dev.workhorse.operations.Jobs;
import dev.workhorse.operations.KeyLimit;

import org.springframework.stereotype.Component;

/**
 * Exports a customer's invoices as fast as her plan allows. The free plan is the queue's
 * {@code concurrency-per-key} in {@code application.properties}, and a paying customer
 * gets limits of her own.
 */
@Component
class Exports {

	private static final String QUEUE = "exports";

	private static final KeyLimit PRO_PLAN = KeyLimit.none().withConcurrency(4);

	private final Queue queue;

	private final Jobs jobs;

	private final InvoiceArchive archive;

	Exports(Queue queue, Jobs jobs, InvoiceArchive archive) {
		this.queue = queue;
		this.jobs = jobs;
		this.archive = archive;
	}

	/**
	 * Give a customer the limits of the pro plan. If you store her plan, call this in the
	 * same transaction. An operator's override stays in force.
	 */
	void upgrade(Customer customer, Audit audit) {
		this.jobs.keyLimits().set(QUEUE, customer.id(), PRO_PLAN, audit);
	}

	/**
	 * Enqueue one job for each of up to 1,000 invoices.
	 * @return the ids of the jobs, in the order of the invoices
	 */
	List<UUID> start(Customer customer, int invoices) {
		EnqueueOptions hers = EnqueueOptions.defaults().tags(customer.tag());
		List<EnqueueRequest> requests = IntStream.rangeClosed(1, invoices)
			.mapToObj((invoice) -> EnqueueRequest.of(new Export(customer.id(), invoice), hers))
			.toList();
		return this.queue.enqueueAll(requests).stream().map(EnqueueResult::jobId).toList();
	}

	@JobHandler
	String export(Export export) throws InterruptedException {
		return this.archive.read(export.customer(), export.invoice());
	}

	/**
	 * An invoice to export.
	 *
	 * @param customer her id, to which the limits apply
	 * @param invoice its number among her invoices
	 */
	@JobType(value = "invoice.export", queue = QUEUE)
	record Export(@ConcurrencyKey String customer, int invoice) {

	}

}
