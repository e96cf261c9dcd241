package dev.workhorse.benchmarks;

import java.util.function.LongConsumer;

import javax.sql.DataSource;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.DBOSClient;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.exceptions.DBOSQueueDuplicatedException;
import dev.dbos.transact.workflow.QueueOptions;
import dev.dbos.transact.workflow.Workflow;
import dev.workhorse.testsupport.Polling;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A node of DBOS. A job is a queued workflow without steps, and its key is the
 * deduplication id.
 */
final class DbosNode implements FleetNode {

	static final String SETTINGS = "a queue with its defaults (no limit, poll interval 1 s), workflows without steps";

	private static final String QUEUE = "benchmark";

	private static final String WORKFLOW = "run";

	private static final String ENQUEUE = """
			select dbos.enqueue_workflow(
			  workflow_name => ?, class_name => ?, queue_name => ?, deduplication_id => ?,
			  positional_args => array[to_json(cast(? as bigint)), to_json(cast(? as text))]
			)
			""";

	private final DBOSClient client;

	private final JdbcTemplate jdbc;

	private final Orders orders;

	private final @Nullable DBOS worker;

	private DbosNode(DataSource pool, @Nullable DBOS worker) {
		this.client = new DBOSClient(pool);
		this.jdbc = new JdbcTemplate(pool);
		this.orders = new Orders(pool);
		this.worker = worker;
	}

	static void reset(BenchmarkDatabase database) {
		// the launch creates the tables
		try (DBOS dbos = create(database.dataSource())) {
			dbos.launch();
			database.jdbc().execute("truncate dbos.workflow_status cascade");
			// With a limit of 16 and the default poll interval, only 16 jobs a second
			// would start.
			dbos.registerQueue(QUEUE, QueueOptions.empty());
		}
	}

	static FleetNode web(DataSource pool) {
		return new DbosNode(pool, null);
	}

	static FleetNode worker(DataSource pool, SteadyFlow flow) {
		DBOS dbos = create(pool);
		dbos.registerProxy(Job.class, new DurableJob((number) -> {
			flow.handle(number);
			flow.countEnd();
		}));
		dbos.launch();
		return new DbosNode(pool, dbos);
	}

	/**
	 * Queues do not use notifications. A listening connection would go back to the pool,
	 * and be woken by the notifications of Workhorse.
	 */
	static DBOS create(DataSource pool) {
		return new DBOS(
				DBOSConfig.defaults("benchmark").withDataSource(pool).withAppVersion("1").withUseListenNotify(false));
	}

	@Override
	public void enqueue(String key, Payload payload) {
		try {
			this.client.enqueueWorkflow(
					new DBOSClient.EnqueueOptions(WORKFLOW, DurableJob.class.getName(), QUEUE).withDeduplicationId(key),
					new Object[] { payload.number(), payload.text() });
		}
		catch (DBOSQueueDuplicatedException ex) {
			// DBOS answers a repeat with this exception
		}
	}

	/**
	 * The Java client of DBOS commits by itself, but its SQL function joins a
	 * transaction.
	 */
	@Override
	public void enqueueInTransaction(String key, Payload payload) {
		this.orders.place(payload.number(), () -> enqueueBySql(this.jdbc, QUEUE, key, payload));
	}

	static void enqueueBySql(JdbcTemplate jdbc, String queue, @Nullable String key, Payload payload) {
		jdbc.queryForObject(ENQUEUE, String.class, WORKFLOW, DurableJob.class.getName(), queue, key, payload.number(),
				payload.text());
	}

	@Override
	public void close() {
		if (this.worker != null) {
			stop(this.worker, this.jdbc);
		}
		this.client.close();
	}

	static void stop(DBOS worker, JdbcTemplate jdbc) {
		// the next node would run a workflow again whose result is not yet stored
		Polling.await("DBOS has stored all results")
			.until(() -> jdbc.queryForList("select 1 from dbos.workflow_status where status = 'PENDING'").isEmpty());
		worker.shutdown();
	}

	/**
	 * The interface that DBOS proxies.
	 */
	public interface Job {

		void run(long number, String text);

	}

	/**
	 * The workflow.
	 */
	public static final class DurableJob implements Job {

		private final LongConsumer handler;

		DurableJob(LongConsumer handler) {
			this.handler = handler;
		}

		@Override
		@Workflow
		public void run(long number, String text) {
			this.handler.accept(number);
		}

	}

}
