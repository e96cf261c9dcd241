package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import dev.workhorse.conductor.Conductor;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.Subscription;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Measures how fast nodes turn a backlog of events into jobs. Each event has one
 * subscriber, whose jobs nobody runs.
 */
final class EventBacklog {

	private static final String EVENT = "backlog";

	private final DataSource pool;

	private final List<? extends DataSource> workerPools;

	private final JdbcTemplate jdbc;

	/**
	 * Prepare a measurement with one node for each of the worker pools.
	 */
	EventBacklog(DataSource pool, List<? extends DataSource> workerPools) {
		this.pool = pool;
		this.workerPools = workerPools;
		this.jdbc = new JdbcTemplate(pool);
	}

	/**
	 * Emit events in one transaction.
	 * @return the events a second from its commit until all are dispatched
	 */
	double rate(int events, IntFunction<Object> payloads) {
		this.jdbc.execute("truncate workhorse.job, workhorse.job_run, workhorse.event");
		List<Workhorse> nodes = this.workerPools.stream().map(this::startNode).toList();
		Conductor conductor = nodes.get(0).conductor();
		AtomicLong start = new AtomicLong();
		new TransactionTemplate(new DataSourceTransactionManager(this.pool)).executeWithoutResult((status) -> {
			IntStream.range(0, events).forEach((number) -> conductor.emit(EVENT, payloads.apply(number)));
			start.set(System.nanoTime());
		});
		while (hasPendingEvents()) {
			LockSupport.parkNanos(10_000_000);
		}
		double rate = events * 1e9 / (System.nanoTime() - start.get());
		nodes.forEach((node) -> node.stop(Duration.ofSeconds(5)));
		return rate;
	}

	private Workhorse startNode(DataSource workerPool) {
		Workhorse node = Workhorse.builder(this.pool)
			.workerDataSource(workerPool)
			.handler(HandlerDefinition.of("subscriber", Object.class, (payload, job) -> null)
				.subscribedTo(Subscription.to(EVENT).queue("unserved")))
			.build();
		node.start();
		return node;
	}

	private boolean hasPendingEvents() {
		return !this.jdbc
			.queryForList("select 1 from workhorse.event where dispatched_at is null order by emitted_at desc limit 1")
			.isEmpty();
	}

}
