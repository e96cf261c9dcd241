package dev.workhorse.boot3.shop;

import java.time.Duration;

import dev.workhorse.event.DurableEventListener;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
public class Shipping {

	private final JdbcClient jdbc;

	Shipping(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@JobHandler(value = "ship", transactional = true, maxAttempts = 1)
	void ship(Shipment shipment) {
		this.jdbc.sql("insert into shipment values (?)").param(shipment.number()).update();
		if (shipment.number().startsWith("lost")) {
			throw new IllegalStateException("The parcel is lost");
		}
	}

	@JobHandler("greet")
	String greet(@Nullable String name) {
		return "Hello, " + ((name != null) ? name : "stranger");
	}

	@JobHandler("pack")
	@Transactional
	public void pack(Shipment shipment, JobContext job) {
		job.checkpoint("packed", Integer.class,
				() -> this.jdbc.sql("insert into shipment values (?)").param(shipment.number()).update());
		job.sleep("dry", Duration.ofDays(1));
	}

	@DurableEventListener(id = "paid", transactional = true)
	void on(Paid paid) {
		ship(new Shipment(paid.number()));
	}

	public record Paid(String number) {

	}

	public record Shipment(String number) {

	}

}
