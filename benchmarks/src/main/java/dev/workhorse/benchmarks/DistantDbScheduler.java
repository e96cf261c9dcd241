package dev.workhorse.benchmarks;

import java.time.Instant;
import java.util.List;
import java.util.function.LongConsumer;

import javax.sql.DataSource;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.serializer.JacksonSerializer;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;

import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/**
 * db-scheduler at a distance. It enqueues even one job as a batch, because its other
 * calls first spend a round trip on looking for a duplicate.
 */
final class DistantDbScheduler implements DistantNode {

	/** Fetches again while each thread still has jobs in reserve. */
	private static final double LOWER = 4;

	private static final double UPPER = 20;

	private final OneTimeTask<Payload> task;

	private final SchedulerClient client;

	private final Scheduler scheduler;

	private final Orders orders;

	DistantDbScheduler(DataSource pool, int threads, LongConsumer handler) {
		this.orders = new Orders(pool);
		this.task = Tasks.oneTime(WorkhorseContender.TYPE, Payload.class)
			.execute((instance, context) -> handler.accept(instance.getData().number()));
		this.client = SchedulerClient.Builder.create(new TransactionAwareDataSourceProxy(pool), List.of(this.task))
			.serializer(new JacksonSerializer())
			.build();
		this.scheduler = Scheduler.create(pool, this.task)
			.threads(threads)
			.pollUsingLockAndFetch(LOWER, UPPER)
			.pollingInterval(DbSchedulerNode.POLL)
			.serializer(new JacksonSerializer())
			.build();
	}

	@Override
	public void enqueue(Payload payload) {
		enqueueAll(List.of(payload));
		this.scheduler.triggerCheckForDueExecutions();
	}

	@Override
	public void enqueueInTransaction(Payload payload) {
		this.orders.place(payload.number(), () -> enqueueAll(List.of(payload)));
		this.scheduler.triggerCheckForDueExecutions();
	}

	@Override
	public void enqueueAll(List<Payload> payloads) {
		this.client.scheduleBatch(payloads.stream()
			.<TaskInstance<?>>map((payload) -> this.task.instance("job-" + payload.number(), payload))
			.toList(), Instant.now());
	}

	@Override
	public void start() {
		this.scheduler.start();
	}

	@Override
	public void close() {
		this.scheduler.stop();
	}

}
