package dev.workhorse.docs.examples;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Queue;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.handler.JobHandler;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
class ProductIndex {

	private final Map<String, String> searchIndex = new HashMap<>();

	private final JdbcTemplate jdbc;

	private final Conductor conductor;

	private final Queue queue;

	ProductIndex(JdbcTemplate jdbc, Conductor conductor, Queue queue) {
		this.jdbc = jdbc;
		this.conductor = conductor;
		this.queue = queue;
	}

	// tag::latest[]
	@Transactional
	void rename(String id, String name) {
		this.jdbc.update("update product set name = ? where id = ?", name, id);
		this.conductor.invoke("product.index", id, InvokeOptions.latest(id));
	}

	// end::latest[]
	// tag::debounce[]
	EnqueueResult edited(String id) {
		Debounce quiet = Debounce.reset(id, Duration.ofSeconds(5))
			.maxDelay(Duration.ofMinutes(1))
			.scope("search-index");
		return this.queue.enqueueWithResult("product.index", id, EnqueueOptions.debounce(quiet));
	}

	// tag::latest[]
	@JobHandler("product.index")
	void index(String id) {
		String name = this.jdbc.queryForObject("select name from product where id = ?", String.class, id);
		this.searchIndex.put(id, name);
	}
	// end::latest[]
	// end::debounce[]

	Map<String, String> searchIndex() {
		return this.searchIndex;
	}

}
