package dev.workhorse.shop;

import java.util.UUID;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.Idempotency;
import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
@Transactional
class Orders {

	private final Bookings bookings;

	private final Queue queue;

	private final Conductor conductor;

	private final ApplicationEventPublisher events;

	Orders(Bookings bookings, Queue queue, Conductor conductor, ApplicationEventPublisher events) {
		this.bookings = bookings;
		this.queue = queue;
		this.conductor = conductor;
		this.events = events;
	}

	@PreAuthorize("hasRole('BUYER')")
	UUID order(String order, Idempotency key) {
		return this.queue.enqueue("book", new Note(order, "ordered"), EnqueueOptions.idempotency(key));
	}

	void pay(String order, boolean declined) {
		this.bookings.add(order, "paid");
		this.conductor.emit("order.paid", order);
		this.events.publishEvent(new Paid(order));
		if (declined) {
			throw new IllegalStateException("The card was declined");
		}
	}

	UUID quote(String order, String queue) {
		this.bookings.add(order, "asked");
		return this.queue.enqueue("book", new Note(order, "quoted"), EnqueueOptions.defaults().queue(queue));
	}

	record Note(String subject, String text) {
	}

	record Paid(String order) {
	}

}
