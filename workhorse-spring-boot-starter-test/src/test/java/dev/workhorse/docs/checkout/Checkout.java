package dev.workhorse.docs.checkout;

import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobFailure;
import dev.workhorse.handler.JobFailureHandler;
import dev.workhorse.handler.JobHandler;

class Checkout {

	private final Providers.Payments payments;

	private final Providers.Carrier carrier;

	Checkout(Providers.Payments payments, Providers.Carrier carrier) {
		this.payments = payments;
		this.carrier = carrier;
	}

	// tag::order[]
	@JobHandler
	void fulfil(Order order, JobContext job) {
		job.effect("charge", String.class, () -> this.payments.charge(job.jobId(), order.cents()));
		job.effect("ship", String.class, () -> this.carrier.book(job.jobId(), order.id()));
	}

	@JobFailureHandler
	void giveUp(Order order, JobFailure failure, JobContext job) {
		failure.step("charge", String.class).ifPresent((charge) -> {
			failure.compensated();
			job.effect("refund", String.class, () -> this.payments.refund(failure.jobId(), charge));
		});
	}

	@JobType(value = "order.fulfil", queue = "orders", ttl = "P365D")
	record Order(@JobKey long id, long cents) {
	}
	// end::order[]

}
