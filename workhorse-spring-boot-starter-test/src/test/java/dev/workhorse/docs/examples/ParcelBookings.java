package dev.workhorse.docs.examples;

import java.time.Duration;

import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.handler.JobHandler;
import reactor.core.publisher.Mono;

class ParcelBookings {

	private final Carrier carrier;

	ParcelBookings(Outside outside) {
		this.carrier = (key) -> Mono.fromRunnable(() -> outside.call(key, "book a parcel"));
	}

	@JobHandler
	void book(Parcel parcel) {
		// the carrier's idempotency key is the same for every attempt and every repeat
		this.carrier.book("parcel-" + parcel.id()).block(Duration.ofSeconds(30));
	}

	@JobType("parcel.book")
	record Parcel(@JobKey long id) {
	}

	interface Carrier {

		Mono<Void> book(String idempotencyKey);

	}

}
