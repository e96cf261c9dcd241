package dev.workhorse.docs.examples;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;

import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.handler.EventMatch;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.handler.WaitTimeoutException;

class Fulfilment {

	private final Outside outside;

	Fulfilment(Outside outside) {
		this.outside = outside;
	}

	// tag::order[]
	@JobHandler("order.fulfil")
	String fulfil(Order order, JobContext job) {
		UUID key = job.jobId(); // lets each provider drop a repeated call
		String reservation = job.effect("reserve", String.class, () -> reserve(key, order));
		String charge = job.effect("charge", String.class, () -> charge(key, order));
		try {
			job.awaitEvent("payment", EventMatch.of("payment.settled").where("/charge", charge), Map.class,
					Duration.ofMinutes(15));
		}
		catch (WaitTimeoutException ex) {
			job.effect("release", String.class, () -> release(key, reservation));
			return "released";
		}
		job.sleep("until picked", Duration.ofMinutes(30));
		job.effect("ship", String.class, () -> ship(key, reservation));
		job.emit("order.shipped", order, EmitOptions.dedupeKey(order.id()));
		return "shipped";
	}
	// end::order[]

	@JobHandler(value = "order.tell", event = "order.shipped")
	void tell(Order order, JobContext job) {
		this.outside.call(job.jobId(), "tell " + order.id());
	}

	private String reserve(UUID key, Order order) {
		return this.outside.call(key + " reserve", "reserve " + order.id());
	}

	private String charge(UUID key, Order order) {
		return this.outside.call(key + " charge", "charge " + order.id());
	}

	private String release(UUID key, String reservation) {
		return this.outside.call(key + " release", "release " + reservation);
	}

	private String ship(UUID key, String reservation) {
		return this.outside.call(key + " ship", "ship " + reservation);
	}

	record Order(String id) {
	}

}
