package dev.workhorse.docs;

import java.time.Duration;
import java.util.UUID;

import dev.workhorse.JobKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ReactiveParcels {

	private final Queue queue;

	private final Carrier carrier;

	ReactiveParcels(Queue queue, Carrier carrier) {
		this.queue = queue;
		this.carrier = carrier;
	}

	// tag::reactive[]
	@PostMapping("/parcels")
	Mono<UUID> accept(@RequestBody Parcel parcel) {
		return Mono.fromCallable(() -> this.queue.enqueue(parcel)).subscribeOn(Schedulers.boundedElastic());
	}

	@JobType("parcel.book")
	record Parcel(@JobKey long id) {
	}

	@JobHandler
	void book(Parcel parcel) {
		this.carrier.book("parcel-" + parcel.id()).block(Duration.ofSeconds(30));
	}
	// end::reactive[]

	interface Carrier {

		Mono<Void> book(String idempotencyKey);

	}

}
