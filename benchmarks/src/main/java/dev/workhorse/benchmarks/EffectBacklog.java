package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import dev.workhorse.EnqueueRequest;
import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.observation.AttemptOutcome;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.observation.WorkhorseListener.AttemptEnded;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Measures how fast a node works off jobs that consist of steps.
 */
final class EffectBacklog {

	private static final int EFFECTS = 3;

	private static final int ROUNDS = 15;

	private static final Duration PATIENCE = Duration.ofMinutes(5);

	private final DataSource pool;

	private final DataSource workerPool;

	private final JdbcTemplate jdbc;

	/**
	 * Prepare a measurement on a pool that has more connections than the node has slots.
	 */
	EffectBacklog(DataSource pool, DataSource workerPool) {
		this.pool = pool;
		this.workerPool = workerPool;
		this.jdbc = new JdbcTemplate(pool);
	}

	/**
	 * Run transactional jobs whose three effects each return a text of the given size.
	 * @return the jobs a second
	 */
	double rate(int jobs, int slots, int bytes) throws InterruptedException {
		return rate(jobs, slots, bytes, HandlerDefinition.of(WorkhorseContender.TYPE, Integer.class, (size, job) -> {
			for (int i = 0; i < EFFECTS; i++) {
				job.effect("effect-" + i, String.class, () -> "x".repeat(size));
			}
			return null;
		}).inTransaction());
	}

	/**
	 * Run plain jobs that take checkpoints and effects in turn, and then sleep, so that
	 * they also replay them.
	 * @return the jobs a second
	 */
	double rateWithReplay(int jobs, int slots, int bytes) throws InterruptedException {
		return rate(jobs, slots, bytes, HandlerDefinition.of(WorkhorseContender.TYPE, Integer.class, (size, job) -> {
			for (int i = 0; i < ROUNDS; i++) {
				job.checkpoint("checkpoint-" + i, String.class, () -> "x".repeat(size));
				job.effect("effect-" + i, String.class, () -> "x".repeat(size));
			}
			job.sleep("pause", Duration.ZERO);
			return null;
		}));
	}

	private double rate(int jobs, int slots, int bytes, HandlerDefinition handler) throws InterruptedException {
		this.jdbc.execute(BenchmarkDatabase.TRUNCATE);
		CountDownLatch ended = new CountDownLatch(jobs);
		Workhorse node = node(slots, handler, ended);
		for (int left = jobs; left > 0; left -= WorkhorseContender.BATCH) {
			node.queue()
				.enqueueAll(Collections.nCopies(Math.min(left, WorkhorseContender.BATCH),
						new EnqueueRequest(WorkhorseContender.TYPE, bytes)));
		}
		this.jdbc.execute("vacuum (analyze) workhorse.job, workhorse.job_run");
		node.start();
		long start = System.nanoTime();
		long left = ended.getCount();
		boolean inTime = ended.await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
		double rate = left * 1e9 / (System.nanoTime() - start);
		node.stop(Duration.ofSeconds(10));
		int succeeded = this.jdbc.queryForList("select 1 from workhorse.job_outcome where state = 'succeeded'").size();
		if (!inTime || succeeded != jobs) {
			throw new IllegalStateException("%d of %d jobs succeeded; see the log above".formatted(succeeded, jobs));
		}
		return rate;
	}

	private Workhorse node(int slots, HandlerDefinition handler, CountDownLatch ended) {
		return Workhorse.builder(this.pool)
			.workerDataSource(this.workerPool)
			.workOn(JobOptions.DEFAULT_QUEUE, slots)
			.maxAttempts(1)
			.listener(new WorkhorseListener() {
				@Override
				public void onAttemptEnd(AttemptEnded end) {
					if (end.outcome() != AttemptOutcome.SUSPENDED) {
						ended.countDown();
					}
				}
			})
			.handler(handler)
			.build();
	}

}
