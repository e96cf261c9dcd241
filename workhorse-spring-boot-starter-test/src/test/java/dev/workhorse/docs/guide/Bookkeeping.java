package dev.workhorse.docs.guide;

import dev.workhorse.handler.JobHandler;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

// tag::book[]
@Component
class Bookkeeping {

	private final JdbcTemplate jdbc;

	Bookkeeping(JdbcTemplate jdbc) {
		this.jdbc = jdbc;
	}

	@JobHandler(transactional = true)
	void book(PaymentWebhook.Payment payment) {
		String insert = "insert into payment (id, order_id) values (?, ?) on conflict do nothing";
		// skips a redelivery that came after the key had expired
		if (this.jdbc.update(insert, payment.paymentId(), payment.orderId()) == 1) {
			this.jdbc.update("update shop_order set paid = paid + ? where id = ?", payment.cents(), payment.orderId());
		}
	}

}
// end::book[]
