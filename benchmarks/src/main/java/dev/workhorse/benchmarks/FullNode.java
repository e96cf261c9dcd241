package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.handler.Subscription;
import dev.workhorse.recurring.Recurrence;
import dev.workhorse.runtime.Workhorse;

/**
 * A node with the default pools, whose application uses most features.
 */
final class FullNode implements AutoCloseable {

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	private static final List<String> LISTS = List.of("issues", "queues", "activity", "limits", "history",
			"history?last=7d", "queue-usage?size=25", "limits/default", "search?size=50&fold=true", "search-counts",
			"search?size=50&fold=true&queue=default", "search-counts?queue=default", "search-suggestions",
			"search?size=50&fold=true&state=failed", "search?size=50&fold=true&type=workflow",
			"search?size=50&fold=true&q=A2Z", "dead-letter-causes", "dead-letters", "workflows?size=100",
			"recurring-jobs", "signal-waits", "keys", "nodes");

	private static final List<String> VIEWS_OF_A_JOB = List.of("diagnoses/", "links/", "workflows/",
			"search?size=50&fold=true&group=", "search-counts?group=", "search?size=50&fold=true&parent=",
			"search?size=50&fold=true&workflow=");

	private final Workhorse node;

	private final Orders orders;

	private final PageViews page;

	private final AtomicLong keys = new AtomicLong();

	private volatile UUID lastGroup = new UUID(0, 0);

	FullNode(BenchmarkDatabase database) {
		database.jdbc().execute(Orders.CREATE);
		DataSource pool = database.pool(FleetLauncher.POOL);
		this.orders = new Orders(pool, Workhorse.transactionListener());
		this.node = Workhorse.builder(pool)
			.workerDataSource(database.workerPool())
			.workOn(JobOptions.DEFAULT_QUEUE, FleetLauncher.POOL)
			.handler(HandlerDefinition.of(WorkhorseContender.TYPE, Payload.class, (payload, job) -> payload.number()))
			.handler(HandlerDefinition.of("workflow", Payload.class, FullNode::takeSteps))
			.handler(HandlerDefinition
				.of("booking", Payload.class, (payload, job) -> job.effect("charge", Long.class, payload::number))
				.inTransaction())
			.handler(HandlerDefinition.of("subscriber", Object.class, (payload, job) -> null)
				.subscribedTo(Subscription.to("shipped")))
			.handler(HandlerDefinition.of("report", Object.class, (payload, job) -> null)
				.recurring(Recurrence.every(Duration.ofSeconds(1))))
			.build();
		this.node.start();
		this.page = new PageViews(this.node, database.jdbc());
	}

	private static Object takeSteps(Payload payload, JobContext job) {
		job.checkpoint("reserve", Long.class, payload::number);
		job.progress("reserved");
		job.invokeChild("book", "booking", payload);
		job.awaitChild("book", Long.class);
		job.sleep("rest", Duration.ofMillis(10));
		job.awaitSignal("approved", Boolean.class, PATIENCE);
		job.emit("shipped", payload);
		return payload.number();
	}

	void runKeyedJob(long number) {
		this.orders.place(number, () -> KeyedCall.IDEMPOTENCY.send(this.node, this.keys.incrementAndGet()));
	}

	/**
	 * Run a workflow with a dependent and a group, and send each kind of key twice.
	 */
	void runWorkflow(long number) {
		Payload payload = Payload.small(number);
		UUID workflow = this.node.queue().enqueue("workflow", payload);
		this.node.workflows().signal(workflow, "approved", true);
		UUID dependent = this.node.queue()
			.enqueue(WorkhorseContender.TYPE, payload, EnqueueOptions.defaults().after(workflow));
		EnqueueRequest task = new EnqueueRequest(WorkhorseContender.TYPE, payload);
		this.lastGroup = this.node.workflows().enqueueGroup(task, List.of(task, task)).jobId();
		for (KeyedCall call : KeyedCall.values()) {
			long key = this.keys.incrementAndGet();
			call.send(this.node, key);
			call.send(this.node, key);
		}
		this.node.workflows().await(dependent, Long.class, PATIENCE);
	}

	void readPage() {
		Stream.concat(LISTS.stream(), VIEWS_OF_A_JOB.stream().map((path) -> path + this.lastGroup))
			.forEach(this.page::get);
	}

	@Override
	public void close() {
		this.node.stop(Duration.ofSeconds(10));
	}

}
