package dev.workhorse.internal.workflow;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import dev.workhorse.CoreDatabase;
import dev.workhorse.internal.json.HeapShare;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.wakeup.WakeUps;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link AwaitedJobs}.
 */
class AwaitedJobsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@Test
	@Tag(Kind.COST)
	void stopDeliversMoreResultsThanOneStatementHolds() {
		SchemaJdbc jdbc = new SchemaJdbc(database.dataSource(), "workhorse");
		List<UUID> jobs = Stream.generate(this::jobWithALargeResult).limit(2).toList();
		assertThat(EndedJob.find(jdbc, jobs)).hasSize(1);
		AwaitedJobs awaited = new AwaitedJobs(jdbc, new WakeUps());
		// The poller never runs, so only the stop can deliver.
		awaited.runOn((round, delay) -> new CompletableFuture<>());
		List<CompletableFuture<EndedJob>> results = jobs.stream().map(awaited::register).toList();
		awaited.stop(System.nanoTime() + Polling.TIMEOUT.toNanos());
		assertThat(results).extracting((result) -> result.join().jobId()).isEqualTo(jobs);
	}

	private UUID jobWithALargeResult() {
		UUID job = database.queue().enqueue("work", "");
		database.jdbc().update("delete from workhorse.job_run where job_id = ?", job);
		database.jdbc()
			.update("""
					insert into workhorse.job_outcome (job_id, state, attempt, finished_at, result)
					values (?, 'succeeded', 1, clock_timestamp(), to_jsonb(repeat('x', ?)))""", job,
					HeapShare.MAX_STATEMENT_BYTES);
		return job;
	}

}
