package dev.workhorse.boot3.shop;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.boot3.shop.Shipping.Shipment;

import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
public class ShippingController {

	private final Queue queue;

	ShippingController(Queue queue) {
		this.queue = queue;
	}

	@PostMapping("/shipments")
	String ship(Idempotency key, @RequestBody Shipment shipment) {
		return this.queue.enqueue("ship", shipment, EnqueueOptions.idempotency(key)).toString();
	}

}
