package dev.workhorse.sample.payments;

import java.util.List;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Notes a payment and publishes an event, in one transaction. Who listens is not known
 * here.
 */
@Service
class PaymentService {

	private final JdbcClient jdbc;

	private final ApplicationEventPublisher events;

	PaymentService(JdbcClient jdbc, ApplicationEventPublisher events) {
		this.jdbc = jdbc;
		this.events = events;
	}

	/**
	 * Tell what the listeners have done for an order.
	 * @param orderId the order
	 * @return the names of what was done
	 */
	List<String> effects(String orderId) {
		return this.jdbc.sql("select what from payment_effects where order_id = ? order by what")
			.param(orderId)
			.query(String.class)
			.list();
	}

	/**
	 * Note a payment once, however often it is reported.
	 * @param payment the payment
	 */
	@Transactional
	void pay(Payment payment) {
		int noted = this.jdbc.sql("""
				insert into payments (order_id, amount)
				values (:orderId, :amount)
				on conflict do nothing""").paramSource(payment).update();
		if (noted == 1) {
			this.events.publishEvent(new OrderPaid(payment.orderId(), payment.amount()));
		}
	}

}
