package dev.workhorse.docs.examples;

import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import dev.workhorse.ConcurrencyKey;
import dev.workhorse.JobType;
import dev.workhorse.Queue;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.JobHandler;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

@Service
class Shipments {

	private final JdbcTemplate jdbc;

	private final Queue queue;

	private final Broker broker; // your client of Kafka, RabbitMQ or another broker

	Shipments(JdbcTemplate jdbc, Queue queue, Broker broker) {
		this.jdbc = jdbc;
		this.queue = queue;
		this.broker = broker;
	}

	// tag::outbox[]
	@Transactional
	public void update(String id, String status, long version) {
		String update = "update shipment set status = ?, version = ? where id = ? and version < ?";
		// a repeat changes nothing and publishes nothing, however late it comes
		if (this.jdbc.update(update, status, version, id, version) == 1) {
			this.queue.enqueue(new ShipmentChanged(id, status));
		}
	}

	@JobHandler
	public void publish(ShipmentChanged message, JobContext job) throws Exception {
		// the job's id is the message's id, and the job succeeds only once the broker has
		// confirmed the message
		this.broker.send("shipments", job.jobId(), message).get(30, TimeUnit.SECONDS);
	}

	@JobType(value = "shipment.publish", queue = "outbox")
	record ShipmentChanged(@ConcurrencyKey String id, String status) {
	}
	// end::outbox[]

	interface Broker {

		Future<?> send(String topic, UUID messageId, Object message);

	}

}
