package dev.workhorse.docs;

import java.util.List;
import java.util.concurrent.CancellationException;

import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

@Component
class PriceIncrease {

	private final JdbcTemplate jdbc;

	PriceIncrease(JdbcTemplate jdbc) {
		this.jdbc = jdbc;
	}

	// tag::cancellable[]
	@JobHandler(value = "prices.raise", transactional = true, executionTimeout = "5m")
	void raise(List<String> products, JobContext job) {
		for (String id : products) {
			if (job.isCancelled()) {
				throw new CancellationException("Stopped at " + id);
			}
			this.jdbc.update("update product set price = price * 1.05 where id = ?", id);
		}
	}
	// end::cancellable[]

}
