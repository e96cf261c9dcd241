package dev.workhorse.shop;

import dev.workhorse.Queue;
import dev.workhorse.runtime.Workhorse;

import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionalEventListener;

/**
 * Tells the tenant {@code globex} of every payment, once that has committed.
 */
@Component
record Commissions(Workhorse workhorse, Queue queue) {

	@TransactionalEventListener
	void claim(Orders.Paid paid) {
		this.workhorse.inStore("globex", () -> this.queue.enqueue("book", new Orders.Note(paid.order(), "commission")));
	}

}
