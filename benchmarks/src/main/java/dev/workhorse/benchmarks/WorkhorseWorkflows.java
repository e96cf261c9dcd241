package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.JobOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.runtime.Workhorse;

import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Workflows as checkpoints, dependent jobs and a group.
 */
final class WorkhorseWorkflows implements WorkflowContender {

	private final Workhorse node;

	private final TransactionTemplate transaction;

	WorkhorseWorkflows(BenchmarkDatabase database) {
		this(database.pool(Contender.WORKERS), database.workerPool());
	}

	WorkhorseWorkflows(DataSource pool, DataSource workerPool) {
		this.transaction = new TransactionTemplate(new JdbcTransactionManager(pool));
		this.node = Workhorse.builder(pool)
			.workerDataSource(workerPool)
			.workOn(JobOptions.DEFAULT_QUEUE, Contender.WORKERS)
			.handler(HandlerDefinition.of("task", Integer.class, (number, job) -> number))
			.handler(HandlerDefinition.of("steps", Integer.class, (count, job) -> {
				for (int i = 0; i < count; i++) {
					job.checkpoint("step-" + i, Integer.class, () -> count);
				}
				return count;
			}))
			.build();
		this.node.start();
	}

	@Override
	public void steps(int count) {
		await(this.node.queue().enqueue("steps", count));
	}

	@Override
	public void chain(int length) {
		await(Objects.requireNonNull(this.transaction.execute((status) -> {
			UUID last = this.node.queue().enqueue("task", 0);
			for (int i = 1; i < length; i++) {
				last = this.node.queue().enqueue("task", i, EnqueueOptions.defaults().after(last));
			}
			return last;
		})));
	}

	@Override
	public void fanOut(int width) {
		List<EnqueueRequest> members = IntStream.range(0, width)
			.mapToObj((number) -> new EnqueueRequest("task", number))
			.toList();
		await(this.node.workflows().enqueueGroup(new EnqueueRequest("task", width), members).jobId());
	}

	private void await(UUID jobId) {
		this.node.workflows().await(jobId, Integer.class, Duration.ofMinutes(10));
	}

	@Override
	public void close() {
		this.node.stop(Duration.ofSeconds(10));
	}

}
