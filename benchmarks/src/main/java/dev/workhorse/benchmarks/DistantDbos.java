package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;

import javax.sql.DataSource;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.workflow.Queue;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * DBOS at a distance. Its queues are declared in code, which saves each poll a round
 * trip.
 */
final class DistantDbos implements DistantNode {

	private static final Duration POLL = Duration.ofMillis(1);

	/**
	 * A queue starts its jobs one by one, and DBOS serves one queue for each core at a
	 * time.
	 */
	private static final int BACKLOG_QUEUES = Runtime.getRuntime().availableProcessors();

	private final DBOS dbos;

	private final DbosNode.Job job;

	private final JdbcTemplate jdbc;

	private final Orders orders;

	private int queues = 1;

	DistantDbos(DataSource pool, LongConsumer handler) {
		this.jdbc = new JdbcTemplate(pool);
		this.orders = new Orders(pool);
		this.dbos = DbosNode.create(pool);
		this.job = this.dbos.registerProxy(DbosNode.Job.class, new DbosNode.DurableJob(handler));
	}

	/**
	 * Starts the workflow in this process, which is faster than any queue.
	 */
	@Override
	public void enqueue(Payload payload) {
		this.dbos.startWorkflow(() -> this.job.run(payload.number(), payload.text()));
	}

	@Override
	public void enqueueInTransaction(Payload payload) {
		this.orders.place(payload.number(), () -> store(payload));
	}

	@Override
	public void enqueueAll(List<Payload> payloads) {
		this.queues = BACKLOG_QUEUES;
		new TransactionTemplate(new JdbcTransactionManager(Objects.requireNonNull(this.jdbc.getDataSource())))
			.executeWithoutResult((status) -> payloads.forEach(this::store));
	}

	private void store(Payload payload) {
		DbosNode.enqueueBySql(this.jdbc, queue(payload.number() % this.queues), null, payload);
	}

	private static String queue(long number) {
		return "distant-" + number;
	}

	@Override
	public void start() {
		for (int i = 0; i < this.queues; i++) {
			this.dbos.registerQueue(new Queue(queue(i)).withPollingInterval(POLL));
		}
		this.dbos.launch();
	}

	@Override
	public void close() {
		DbosNode.stop(this.dbos, this.jdbc);
	}

}
