package dev.workhorse.docs.examples;

import java.math.BigDecimal;

import dev.workhorse.Queue;
import dev.workhorse.docs.examples.InvoiceHandlers.Invoice;
import dev.workhorse.handler.JobHandler;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
class PaymentBookings {

	private final JdbcTemplate jdbc;

	private final Queue queue;

	PaymentBookings(JdbcTemplate jdbc, Queue queue) {
		this.jdbc = jdbc;
		this.queue = queue;
	}

	// tag::transactional[]
	@JobHandler(value = "payment.book", transactional = true)
	void book(Payment payment) {
		if (this.jdbc.update("insert into booking (id) values (?) on conflict do nothing", payment.id()) == 0) {
			return; // another job has booked this payment
		}
		this.jdbc.update("update invoice set paid = paid + ? where number = ?", payment.amount(), payment.invoice());
		this.queue.enqueue("invoice.mail", new Invoice(payment.invoice(), payment.amount()));
	}

	record Payment(String id, String invoice, BigDecimal amount) {
	}
	// end::transactional[]

}
