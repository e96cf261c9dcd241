package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The cases of {@link VersionNode} with a steady flow. Each returns the jobs per second
 * of the server's processor time.
 */
final class SteadyCase {

	private final SteadyFlow flow = new SteadyFlow();

	private final DataSource pool;

	private final DataSource workerPool;

	private final JdbcTemplate jdbc;

	private final Duration length;

	SteadyCase(DataSource pool, DataSource workerPool, Duration length) {
		this.pool = pool;
		this.workerPool = workerPool;
		this.jdbc = new JdbcTemplate(pool);
		this.length = length;
	}

	double alone(int rate) {
		Workhorse node = node();
		return measure(node, rate, (key, payload) -> enqueue(node, key, payload));
	}

	double inTransaction(int rate) {
		this.jdbc.execute(Orders.CREATE);
		Orders orders = new Orders(this.pool, Workhorse.transactionListener());
		Workhorse node = node();
		return measure(node, rate, (key, payload) -> orders.place(payload.number(), () -> enqueue(node, key, payload)));
	}

	private static void enqueue(Workhorse node, String key, Payload payload) {
		node.queue().enqueue(WorkhorseContender.TYPE, payload, EnqueueOptions.idempotencyKey(key));
	}

	private double measure(Workhorse node, int rate, BiConsumer<String, Payload> enqueue) {
		node.start();
		this.flow.warmUp(enqueue, this.length.dividedBy(4));
		Supplier<Duration> time = ProcessorTime.ofServerFromNow(this.jdbc);
		int jobs = this.flow.send(enqueue, rate, this.length).size();
		Duration spent = time.get();
		node.stop(Duration.ofSeconds(10));
		return jobs * 1e9 / spent.toNanos();
	}

	private Workhorse node() {
		return Workhorse.builder(this.pool)
			.workerDataSource(this.workerPool)
			.workOn(JobOptions.DEFAULT_QUEUE, Contender.WORKERS)
			.listener(new WorkhorseListener() {
				@Override
				public void onAttemptEnd(AttemptEnded end) {
					SteadyCase.this.flow.countEnd();
				}
			})
			.handler(HandlerDefinition.of(WorkhorseContender.TYPE, Payload.class, (payload, context) -> {
				this.flow.handle(payload.number());
				return null;
			}))
			.build();
	}

}
