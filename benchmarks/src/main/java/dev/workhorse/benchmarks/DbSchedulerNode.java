package dev.workhorse.benchmarks;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.LongConsumer;

import javax.sql.DataSource;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.serializer.JacksonSerializer;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/**
 * A node of db-scheduler. The key of a job is the id of its task instance.
 */
final class DbSchedulerNode implements FleetNode {

	/** As Workhorse's default. Both start a job at once without waiting for a poll. */
	static final Duration POLL = Duration.ofSeconds(1);

	/** db-scheduler finds the jobs of another node only by polling. */
	static final Duration POLL_FOR_WEB_NODE = Duration.ofMillis(100);

	private final OneTimeTask<Payload> task;

	/** Joins the caller's transaction, as the data source of its starter does. */
	private final SchedulerClient client;

	private final Orders orders;

	private @Nullable Scheduler scheduler;

	private DbSchedulerNode(DataSource pool, LongConsumer handler) {
		this.task = Tasks.oneTime(WorkhorseContender.TYPE, Payload.class)
			.execute((instance, context) -> handler.accept(instance.getData().number()));
		this.client = SchedulerClient.Builder.create(new TransactionAwareDataSourceProxy(pool), List.of(this.task))
			.serializer(new JacksonSerializer())
			.build();
		this.orders = new Orders(pool);
	}

	static void reset(BenchmarkDatabase database) {
		DbSchedulerContender.createTable(database);
		database.jdbc().execute("truncate scheduled_tasks");
	}

	static FleetNode web(DataSource pool) {
		return new DbSchedulerNode(pool, (number) -> {
		});
	}

	static FleetNode worker(DataSource pool, Duration poll, SteadyFlow flow) {
		DbSchedulerNode node = new DbSchedulerNode(pool, flow::handle);
		node.scheduler = DbSchedulerContender.start(Scheduler.create(pool, node.task), poll, (job) -> flow.countEnd());
		return node;
	}

	@Override
	public void enqueue(String key, Payload payload) {
		schedule(key, payload);
		wakeScheduler();
	}

	@Override
	public void enqueueInTransaction(String key, Payload payload) {
		this.orders.place(payload.number(), () -> schedule(key, payload));
		wakeScheduler();
	}

	private void schedule(String key, Payload payload) {
		this.client.scheduleIfNotExists(this.task.instance(key, payload), Instant.now());
	}

	/**
	 * Replaces db-scheduler's immediate execution, which would look for the job before
	 * the commit and miss it.
	 */
	private void wakeScheduler() {
		if (this.scheduler != null) {
			this.scheduler.triggerCheckForDueExecutions();
		}
	}

	@Override
	public void close() {
		if (this.scheduler != null) {
			this.scheduler.stop();
		}
	}

}
