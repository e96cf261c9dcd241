package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.observation.WorkhorseListener.AttemptEnded;
import dev.workhorse.runtime.Workhorse;

/**
 * A node that runs jobs one by one. Each waits for the one before, so that slow claims
 * cannot share their cost.
 */
final class LoneJobs implements AutoCloseable {

	/** A second type that the node handles. */
	static final String OTHER_TYPE = "other";

	private static final Duration GAP = Duration.ofMillis(50);

	private final Semaphore ended = new Semaphore(0);

	private final String queue;

	private final Workhorse node;

	LoneJobs(BenchmarkDatabase database, QueueLimit limit) {
		this.queue = queue(limit);
		this.node = limit.set(Workhorse.builder(database.pool(2)), this.queue)
			.workerDataSource(database.workerPool())
			.workOn(JobOptions.DEFAULT_QUEUE, 0)
			.workOn(this.queue, Contender.WORKERS)
			.maintenanceInterval(Duration.ofDays(1))
			.listener(new WorkhorseListener() {
				@Override
				public void onAttemptEnd(AttemptEnded end) {
					LoneJobs.this.ended.release();
				}
			})
			.handler(HandlerDefinition.of(WorkhorseContender.TYPE, Payload.class, (payload, context) -> null))
			.handler(HandlerDefinition.of(OTHER_TYPE, Payload.class, (payload, context) -> null))
			.build();
		this.node.start();
	}

	/**
	 * A limit is stored, so each has a queue of its own.
	 */
	static String queue(QueueLimit limit) {
		return "lone-" + limit;
	}

	/**
	 * Run jobs for some time.
	 * @return how many
	 */
	int send(Duration length) throws InterruptedException {
		long end = System.nanoTime() + length.toNanos();
		int jobs = 0;
		do {
			String key = "key-" + ThreadLocalRandom.current().nextInt(WorkhorseNode.KEYS);
			this.node.queue()
				.enqueue(WorkhorseContender.TYPE, Payload.small(jobs++),
						EnqueueOptions.defaults().queue(this.queue).concurrencyKey(key));
			if (!this.ended.tryAcquire(2, TimeUnit.MINUTES)) {
				throw new IllegalStateException("A job of " + this.queue + " did not end within 2 minutes");
			}
			TimeUnit.NANOSECONDS.sleep(GAP.toNanos());
		}
		while (System.nanoTime() - end < 0);
		return jobs;
	}

	@Override
	public void close() {
		this.node.stop(Duration.ofSeconds(10));
	}

}
