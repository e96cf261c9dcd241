package dev.workhorse.docs.examples;

import dev.workhorse.Queue;
import dev.workhorse.docs.examples.InvoiceHandlers.Invoice;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

// tag::approve[]
@Service
class InvoiceApprovals {

	private final JdbcTemplate jdbc;

	private final Queue queue;

	InvoiceApprovals(JdbcTemplate jdbc, Queue queue) {
		this.jdbc = jdbc;
		this.queue = queue;
	}

	@Transactional
	void approve(Invoice invoice) {
		String update = "update invoice set state = 'approved' where number = ? and state = 'draft'";
		// a repeat changes nothing and enqueues nothing
		if (this.jdbc.update(update, invoice.number()) == 1) {
			this.queue.enqueue("invoice.capture", invoice);
		}
	}

}
// end::approve[]
