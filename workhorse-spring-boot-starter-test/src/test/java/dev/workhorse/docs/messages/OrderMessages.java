package dev.workhorse.docs.messages;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.WaitTimeoutException;
import dev.workhorse.workflow.SignalOptions;
import dev.workhorse.workflow.Workflows;

import org.springframework.transaction.annotation.Transactional;

class OrderMessages {

	private final Queue queue;

	private final Workflows workflows;

	private final FakeCarrier carrier;

	OrderMessages(Queue queue, Workflows workflows, FakeCarrier carrier) {
		this.queue = queue;
		this.workflows = workflows;
		this.carrier = carrier;
	}

	// tag::order[]
	@Transactional
	public UUID receive(long orderId, String kind, String reference) {
		// creates the order's job, or finds it
		UUID jobId = this.queue.enqueue(new ShipOrder(orderId));
		this.workflows.signal(jobId, kind, reference, SignalOptions.idempotencyKey(kind));
		return jobId;
	}

	@JobHandler(noRetryFor = WaitTimeoutException.class)
	public void ship(ShipOrder order, JobContext job) {
		String payment = job.awaitSignal("paid", String.class, Duration.ofDays(14));
		String parcel = job.awaitSignal("packed", String.class, Duration.ofDays(14));
		// the carrier books once for each order id
		job.effect("book", String.class, () -> this.carrier.book(order.id(), payment, parcel));
	}

	@JobType(value = "order.ship", ttl = "90d")
	record ShipOrder(@JobKey long id) {
	}
	// end::order[]

}
