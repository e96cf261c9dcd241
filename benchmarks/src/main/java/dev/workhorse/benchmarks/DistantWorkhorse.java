package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.function.LongConsumer;

import javax.sql.DataSource;

import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.Workhorse;

/**
 * Workhorse at a distance, as the starter sets it up.
 */
final class DistantWorkhorse implements DistantNode {

	private final Workhorse node;

	private final Orders orders;

	DistantWorkhorse(DataSource pool, DataSource workerPool, int threads, LongConsumer handler) {
		this.orders = new Orders(pool, Workhorse.transactionListener());
		this.node = Workhorse.builder(pool)
			.workerDataSource(workerPool)
			.workOn(JobOptions.DEFAULT_QUEUE, threads)
			.handler(HandlerDefinition.of(WorkhorseContender.TYPE, Payload.class, (payload, context) -> {
				handler.accept(payload.number());
				return null;
			}))
			.build();
	}

	@Override
	public void enqueue(Payload payload) {
		this.node.queue().enqueue(WorkhorseContender.TYPE, payload);
	}

	@Override
	public void enqueueInTransaction(Payload payload) {
		this.orders.place(payload.number(), () -> enqueue(payload));
	}

	@Override
	public void enqueueAll(List<Payload> payloads) {
		WorkhorseContender.enqueueAll(this.node, payloads);
	}

	@Override
	public void start() {
		this.node.start();
	}

	@Override
	public void close() {
		this.node.stop(Duration.ofSeconds(10));
	}

}
