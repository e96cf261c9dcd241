package dev.workhorse.benchmarks;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.serializer.JacksonSerializer;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.observation.WorkhorseListener.AttemptEnded;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;

import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/**
 * A started node of a fleet, with pools of its own.
 *
 * @param enqueue accepts a job in a transaction of {@link Orders}
 * @param stop stops the node, but leaves its pools open
 */
record FleetNode(BiConsumer<String, Payload> enqueue, Runnable stop) {

	static final int KEYS = 1_000;

	/** As Spring Boot's default. */
	private static final int POOL = 10;

	static FleetNode workhorse(BenchmarkDatabase database, SteadyFlow flow, QueueLimit limit, boolean works) {
		HikariDataSource pool = database.pool(POOL);
		// a limit is stored, so it must not reach the queue of other cases
		String queue = (limit == QueueLimit.NONE) ? JobOptions.DEFAULT_QUEUE : "fleet-" + limit;
		WorkhorseBuilder builder = Workhorse.builder(pool).workerEnabled(works);
		if (works) {
			limit.set(builder, queue)
				.workerDataSource(database.workerPool())
				.workOn(JobOptions.DEFAULT_QUEUE, 0)
				.workOn(queue, Contender.WORKERS)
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
		Workhorse node = builder.build();
		node.start();
		Orders orders = new Orders(pool, Workhorse.transactionListener());
		return new FleetNode(
				(key, payload) -> orders.place(payload.number(),
						() -> node.queue().enqueue(WorkhorseContender.TYPE, payload, options(key, queue, limit))),
				() -> node.stop(Duration.ofSeconds(10)));
	}

	private static EnqueueOptions options(String key, String queue, QueueLimit limit) {
		EnqueueOptions options = EnqueueOptions.idempotencyKey(key).queue(queue);
		return (limit == QueueLimit.NONE) ? options
				: options.concurrencyKey("key-" + ThreadLocalRandom.current().nextInt(KEYS));
	}

	/**
	 * A node that works wakes its scheduler after each commit, as in
	 * {@link DbSchedulerContender#enqueueInTransaction}.
	 */
	static FleetNode dbScheduler(BenchmarkDatabase database, SteadyFlow flow, Duration poll, boolean works) {
		HikariDataSource pool = database.pool(POOL);
		OneTimeTask<Payload> task = Tasks.oneTime(WorkhorseContender.TYPE, Payload.class)
			.execute((instance, context) -> flow.handle(instance.getData().number()));
		SchedulerClient client = SchedulerClient.Builder
			.create(new TransactionAwareDataSourceProxy(pool), List.of(task))
			.serializer(new JacksonSerializer())
			.build();
		Orders orders = new Orders(pool);
		BiConsumer<String, Payload> enqueue = (key, payload) -> orders.place(payload.number(),
				() -> client.scheduleIfNotExists(task.instance(key, payload), Instant.now()));
		if (!works) {
			return new FleetNode(enqueue, () -> {
			});
		}
		Scheduler scheduler = DbSchedulerContender.start(Scheduler.create(pool, task), poll, (job) -> flow.countEnd());
		return new FleetNode(enqueue.andThen((key, payload) -> scheduler.triggerCheckForDueExecutions()),
				scheduler::stop);
	}

}
