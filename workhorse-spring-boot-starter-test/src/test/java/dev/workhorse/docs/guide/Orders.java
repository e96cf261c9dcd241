package dev.workhorse.docs.guide;

import dev.workhorse.Queue;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

// tag::orders[]
@RestController
class Orders {

	private final JdbcTemplate jdbc;

	private final Queue queue; // dev.workhorse.Queue

	Orders(JdbcTemplate jdbc, Queue queue) {
		this.jdbc = jdbc;
		this.queue = queue;
	}

	@PutMapping("/orders/{id}")
	@Transactional
	void place(@PathVariable long id, @RequestParam String customer, @RequestParam String email) {
		String insert = "insert into shop_order (id, customer, email) values (?, ?, ?) on conflict do nothing";
		// a repeat inserts nothing and enqueues nothing, however late it comes
		if (this.jdbc.update(insert, id, customer, email) == 1) {
			this.queue.enqueue(new SendMail(customer, id, "confirmation"));
		}
	}

}
// end::orders[]
