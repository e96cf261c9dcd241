package dev.workhorse.boot3.shop;

import dev.workhorse.handler.JobHandler;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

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

	public record Shipment(String number) {

	}

}
