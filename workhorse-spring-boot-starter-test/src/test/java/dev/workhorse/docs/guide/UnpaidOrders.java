package dev.workhorse.docs.guide;

import java.sql.Timestamp;
import java.time.Duration;
import java.util.Map;

import dev.workhorse.Queue;
import dev.workhorse.handler.JobHandler;
import dev.workhorse.recurring.Occurrence;
import dev.workhorse.recurring.Recurring;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

// tag::schedule[]
@Component
class UnpaidOrders {

	private final JdbcTemplate jdbc;

	private final Queue queue;

	UnpaidOrders(JdbcTemplate jdbc, Queue queue) {
		this.jdbc = jdbc;
		this.queue = queue;
	}

	@JobHandler(value = "orders.remind", transactional = true)
	@Recurring(cron = "0 0 6 * * *", zone = "Europe/Berlin")
	void remind(Occurrence occurrence) {
		Timestamp overdue = Timestamp.from(occurrence.planned().minus(Duration.ofDays(3)));
		String mark = """
				update shop_order set reminded = true
				where paid = 0 and not reminded and placed_at < ?
				returning customer, id""";
		for (Map<String, Object> order : this.jdbc.queryForList(mark, overdue)) {
			this.queue.enqueue(new SendMail((String) order.get("customer"), (long) order.get("id"), "reminder"));
		}
	}

}
// end::schedule[]
