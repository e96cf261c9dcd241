package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.observation.WorkhorseListener.AttemptEnded;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

/**
 * A node of Workhorse, as the starter sets it up.
 */
final class WorkhorseNode implements FleetNode {

	/** How many concurrency keys the jobs of a queue with a limit have. */
	static final int KEYS = 1_000;

	private final Workhorse node;

	private final Orders orders;

	private final QueueLimit limit;

	private WorkhorseNode(WorkhorseBuilder builder, DataSource pool, QueueLimit limit) {
		// no system removes finished jobs while it is measured
		this.node = builder.maintenanceInterval(Duration.ofDays(1)).build();
		this.orders = new Orders(pool, Workhorse.transactionListener());
		this.limit = limit;
		this.node.start();
	}

	static FleetNode web(DataSource pool) {
		return new WorkhorseNode(Workhorse.builder(pool).workerEnabled(false), pool, QueueLimit.NONE);
	}

	static FleetNode worker(DataSource pool, DataSource workerPool, QueueLimit limit, SteadyFlow flow) {
		WorkhorseBuilder builder = limit.set(Workhorse.builder(pool), queue(limit))
			.workerDataSource(workerPool)
			.workOn(JobOptions.DEFAULT_QUEUE, 0)
			.workOn(queue(limit), Contender.WORKERS)
			.listener(new WorkhorseListener() {
				@Override
				public void onAttemptEnd(AttemptEnded end) {
					flow.countEnd();
				}
			})
			.handler(HandlerDefinition.of(WorkhorseContender.TYPE, Payload.class, (payload, context) -> {
				flow.handle(payload.number());
				return null;
			}));
		return new WorkhorseNode(builder, pool, limit);
	}

	/**
	 * A limit is stored in the database, so each limit has a queue of its own.
	 */
	private static String queue(QueueLimit limit) {
		return (limit == QueueLimit.NONE) ? JobOptions.DEFAULT_QUEUE : "fleet-" + limit;
	}

	@Override
	public void enqueue(String key, Payload payload) {
		EnqueueOptions options = EnqueueOptions.idempotencyKey(key);
		if (this.limit != QueueLimit.NONE) {
			options = options.queue(queue(this.limit))
				.concurrencyKey("key-" + ThreadLocalRandom.current().nextInt(KEYS));
		}
		this.node.queue().enqueue(WorkhorseContender.TYPE, payload, options);
	}

	@Override
	public void enqueueInTransaction(String key, Payload payload) {
		this.orders.place(payload.number(), () -> enqueue(key, payload));
	}

	@Override
	public void close() {
		this.node.stop(Duration.ofSeconds(10));
	}

}
