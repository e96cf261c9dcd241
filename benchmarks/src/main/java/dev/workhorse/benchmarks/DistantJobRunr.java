package dev.workhorse.benchmarks;

import java.util.List;
import java.util.function.LongConsumer;

import javax.sql.DataSource;

/**
 * JobRunr at a distance. Only its Pro edition joins a transaction, so a job is enqueued
 * after the commit.
 */
final class DistantJobRunr implements DistantNode {

	private final JobRunrContender jobRunr;

	private final Orders orders;

	private final int threads;

	private final LongConsumer handler;

	DistantJobRunr(BenchmarkDatabase database, DataSource pool, int threads, LongConsumer handler) {
		this.jobRunr = new JobRunrContender(database, pool);
		this.orders = new Orders(pool);
		this.threads = threads;
		this.handler = handler;
	}

	@Override
	public void enqueue(Payload payload) {
		this.jobRunr.enqueue("job-" + payload.number(), payload);
	}

	@Override
	public void enqueueInTransaction(Payload payload) {
		this.orders.place(payload.number(), () -> {
		});
		enqueue(payload);
	}

	@Override
	public void enqueueAll(List<Payload> payloads) {
		this.jobRunr.enqueueAll(payloads);
	}

	@Override
	public void start() {
		this.jobRunr.start(this.threads, this.handler, (ended) -> {
		});
	}

	@Override
	public void close() {
		this.jobRunr.stop();
	}

}
