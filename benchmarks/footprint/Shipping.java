package shop;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;

import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * Enqueues a job in the transaction of each order. Only the application with the starter
 * has this class.
 */
@Component
class Shipping {

	private final Queue queue;

	Shipping(Queue queue) {
		this.queue = queue;
	}

	@EventListener
	void enqueue(Shop.Order order) {
		this.queue.enqueue("order.ship", order, EnqueueOptions.idempotencyKey("ship:" + order.id()));
	}

	@JobHandler("order.ship")
	void ship(Shop.Order order) {
	}

}
