package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.maintenance.RetentionSettings;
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

	/** The other systems remove no finished jobs within minutes either. */
	private static final Duration NO_MAINTENANCE = Duration.ofDays(1);

	private final Workhorse node;

	private final Orders orders;

	/** Returns the options of the job with a key. */
	private final Function<String, EnqueueOptions> options;

	private WorkhorseNode(WorkhorseBuilder builder, DataSource pool, Function<String, EnqueueOptions> options) {
		this.node = builder.build();
		this.orders = new Orders(pool, Workhorse.transactionListener());
		this.options = options;
		this.node.start();
	}

	static FleetNode web(DataSource pool, QueueLimit limit) {
		return new WorkhorseNode(Workhorse.builder(pool).workerEnabled(false).maintenanceInterval(NO_MAINTENANCE), pool,
				(key) -> options(key, limit));
	}

	static FleetNode worker(DataSource pool, DataSource workerPool, QueueLimit limit, SteadyFlow flow) {
		return new WorkhorseNode(builder(pool, workerPool, limit, flow).maintenanceInterval(NO_MAINTENANCE), pool,
				(key) -> options(key, limit));
	}

	static FleetNode workerWithRemoval(DataSource pool, DataSource workerPool, Traffic traffic, SteadyFlow flow) {
		RetentionSettings retention = traffic.retentionSettings();
		WorkhorseBuilder builder = builder(pool, workerPool, QueueLimit.NONE, flow).retention(retention.succeeded(),
				retention.failed(), retention.cancelled());
		Duration ttl = traffic.ttl();
		if (ttl == null) {
			return new WorkhorseNode(builder, pool, (key) -> EnqueueOptions.defaults());
		}
		return new WorkhorseNode(builder.idempotencyTtl(ttl), pool, EnqueueOptions::idempotencyKey);
	}

	private static WorkhorseBuilder builder(DataSource pool, DataSource workerPool, QueueLimit limit, SteadyFlow flow) {
		return limit.set(Workhorse.builder(pool), queue(limit))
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
	}

	/**
	 * A limit is stored in the database, so each limit has a queue of its own.
	 */
	private static String queue(QueueLimit limit) {
		return (limit == QueueLimit.NONE) ? JobOptions.DEFAULT_QUEUE : "fleet-" + limit;
	}

	private static EnqueueOptions options(String key, QueueLimit limit) {
		EnqueueOptions options = EnqueueOptions.idempotencyKey(key);
		if (limit == QueueLimit.NONE) {
			return options;
		}
		return options.queue(queue(limit)).concurrencyKey("key-" + ThreadLocalRandom.current().nextInt(KEYS));
	}

	@Override
	public void enqueue(String key, Payload payload) {
		this.node.queue().enqueue(WorkhorseContender.TYPE, payload, this.options.apply(key));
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
