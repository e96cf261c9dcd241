package dev.workhorse.internal.worker.recording;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.RetryLaterException;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Changes a run after the statement that postpones it has taken its snapshot, and before
 * it locks the run. The clock of this database waits for an advisory lock to allow that.
 */
class PostponementRaceIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	private final CountDownLatch started = new CountDownLatch(1);

	private final CountDownLatch clockIsStopped = new CountDownLatch(1);

	@Test
	void usesNoAttemptIfAHeartbeatChangesTheRunMeanwhile() {
		database.jdbc().execute("""
				create or replace function workhorse.clock() returns timestamptz language sql volatile
				as 'select clock_timestamp() from pg_advisory_xact_lock_shared(1)'""");
		Workhorse node = this.nodes.start((builder) -> builder.manual()
			.lease(Duration.ofMinutes(30))
			.handler(Nodes.handling("call", Integer.class, (payload, job) -> postponeOnceTheClockIsStopped())
				.maxAttempts(1)));
		UUID id = database.queue().enqueue("call", 1);
		CompletableFuture<?> run = CompletableFuture.runAsync(() -> node.run(id));
		Polling.await("the handler runs").until(() -> this.started.getCount() == 0);
		database.transaction().executeWithoutResult((status) -> {
			database.jdbc().execute("select pg_advisory_xact_lock(1)");
			this.clockIsStopped.countDown();
			Polling.await("the postponement waits for the clock").until(this::postponementWaits);
			database.jdbc().update("update workhorse.job_run set lease_until = lease_until + interval '1 s'");
		});
		assertThat(run).succeedsWithin(Polling.TIMEOUT);
		// A manual node records a skipped result with its next job.
		assertThat(node.run(database.queue().enqueue("call", 2))).isPresent();
		assertThat(this.nodes.job(id)).extracting(JobDetails::state, JobDetails::attempt, JobDetails::postponements)
			.containsExactly(JobState.SCHEDULED, 0, 1L);
	}

	private Object postponeOnceTheClockIsStopped() throws InterruptedException {
		this.started.countDown();
		this.clockIsStopped.await();
		throw RetryLaterException.withoutAttempt("429", Duration.ofMinutes(1));
	}

	private boolean postponementWaits() {
		// A transaction keeps its first view of the sessions.
		database.jdbc().execute("select pg_stat_clear_snapshot()");
		return !database.jdbc().queryForList("""
				select from pg_stat_activity
				where datname = current_database() and wait_event = 'advisory' and query like '%as exhausted%'
				""").isEmpty();
	}

}
