package dev.workhorse.docs;

import java.time.Instant;
import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.docs.OrderController.OrderRequest;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.enums.ParameterIn;
import io.swagger.v3.oas.annotations.media.Schema;

import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
class HastyOrderController {

	private final Queue queue;

	HastyOrderController(Queue queue) {
		this.queue = queue;
	}

	@PostMapping("/hasty-orders")
	UUID place(Idempotency key, @RequestBody OrderRequest request) {
		Order order = new Order(UUID.randomUUID(), request.cart(), Instant.now());
		return this.queue.enqueue("order.place", order, EnqueueOptions.idempotency(key));
	}

	@PostMapping("/described-orders")
	UUID describe(
			@Parameter(in = ParameterIn.HEADER, name = "Idempotency-Key",
					schema = @Schema(type = "string", maxLength = 512)) Idempotency key,
			@RequestBody OrderRequest request) {
		return this.queue.enqueue("order.place", request, EnqueueOptions.idempotency(key));
	}

	record Order(UUID id, String cart, Instant placedAt) {

	}

}
