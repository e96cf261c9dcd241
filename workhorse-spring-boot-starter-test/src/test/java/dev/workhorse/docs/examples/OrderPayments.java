package dev.workhorse.docs.examples;

import java.math.BigDecimal;

import dev.workhorse.JobKey;
import dev.workhorse.docs.examples.Outside.Mails;
import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobContext;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

class OrderPayments {

	@Service
	static class PaymentService {

		private final JdbcTemplate jdbc;

		private final ApplicationEventPublisher events;

		PaymentService(JdbcTemplate jdbc, ApplicationEventPublisher events) {
			this.jdbc = jdbc;
			this.events = events;
		}

		// tag::publish[]
		@Transactional
		void pay(String orderId, BigDecimal amount) {
			String insert = "insert into payment (order_id, amount) values (?, ?) on conflict do nothing";
			// a repeat finds the payment, and publishes nothing
			if (this.jdbc.update(insert, orderId, amount) == 1) {
				this.events.publishEvent(new OrderPaid(orderId, amount));
			}
		}
		// end::publish[]

	}

	record OrderPaid(String orderId, BigDecimal amount) {
	}

	@Component
	static class Receipts {

		private final Mails mails;

		Receipts(Mails mails) {
			this.mails = mails;
		}

		// tag::listen[]
		@DurableEventListener(id = "receipt.send")
		void send(OrderPaid event, JobContext job) {
			// the same id at every attempt, so the mail goes out once
			this.mails.send(job.jobId(), "Thank you for paying " + event.amount());
		}
		// end::listen[]

	}

	record OrderShipped(@JobKey String orderId, String carrier) {
	}

	@Component
	static class Labels {

		private final Mails mails;

		Labels(Mails mails) {
			this.mails = mails;
		}

		@DurableEventListener(id = "label.print", queue = "printer", maxAttempts = 5, retryPolicy = "fixed:PT10S")
		void print(OrderShipped event) {
			this.mails.send(event.orderId(), "A label of " + event.carrier());
		}

	}

}
