package dev.workhorse.internal.worker.recording;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import dev.workhorse.CoreDatabase;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.Queue;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.worker.Nodes;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.Polling;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for transactions of the application that lock the rows of running jobs for a long
 * time.
 */
@Tag(Kind.EXHAUSTIVE)
class LockedRowsIntegrationTests {

	@RegisterExtension
	private static final CoreDatabase database = CoreDatabase.create();

	@AutoClose
	private final Nodes nodes = new Nodes(database);

	@Test
	void lockedRowsDelayNobodyAndKeepTheirLease() throws SQLException {
		CountDownLatch during = new CountDownLatch(1);
		CountDownLatch after = new CountDownLatch(1);
		AtomicInteger waiting = new AtomicInteger();
		AtomicInteger returned = new AtomicInteger();
		Workhorse node = null;
		for (int i = 0; i < 2; i++) {
			node = this.nodes.start((builder) -> builder.workOn("locked", 4)
				.handler(HandlerDefinition.of("locked", String.class, (payload, context) -> {
					String kind = String.valueOf(payload);
					if (!kind.equals("short")) {
						waiting.incrementAndGet();
						(kind.equals("during") ? during : after).await();
					}
					returned.incrementAndGet();
					return payload;
				})));
		}
		Queue queue = Objects.requireNonNull(node).queue();
		EnqueueOptions options = EnqueueOptions.defaults().queue("locked");
		UUID endsDuring = queue.enqueue("locked", "during", options);
		UUID endsAfter = queue.enqueue("locked", "after", options);
		UUID neighbour = queue.enqueue("locked", "after", options);
		for (UUID job : List.of(endsDuring, endsAfter, neighbour)) {
			this.nodes.await(job, JobState.RUNNING);
		}
		Polling.await("the handlers").until(() -> waiting.get() == 3);
		UUID ready = queue.enqueue("other", "x", options);
		UUID scheduled = queue.enqueue("locked", "short",
				EnqueueOptions.defaults().queue("locked").delay(Nodes.LONG_LEASE.dividedBy(3)));
		try (Connection connection = database.database().newConnection()) {
			connection.setAutoCommit(false);
			for (UUID job : List.of(endsDuring, endsAfter, ready, scheduled)) {
				lock(connection, job);
			}
			during.countDown();
			this.nodes.pass(Nodes.LONG_LEASE.dividedBy(3));
			for (int i = 0; i < 200; i++) {
				queue.enqueue("locked", "short", options);
			}
			UUID delayed = queue.enqueue("locked", "short",
					EnqueueOptions.defaults().queue("locked").delay(Duration.ofMillis(100)));
			Polling.await("neighbours are done").until(() -> returned.get() == 202);
			this.nodes.await(delayed, JobState.SUCCEEDED);
			Polling.await("the ends of neighbours are stored").until(() -> database.count("job_outcome") == 201);
			this.nodes.pass(Nodes.LONG_LEASE.multipliedBy(2));
			assertThat(this.nodes.job(endsDuring)).returns(JobState.RUNNING, JobDetails::state);
			assertThat(leaseIsOver(endsAfter)).as("the lease of the locked row is over").isTrue();
			Polling.await("the lease of its neighbour is renewed").until(() -> !leaseIsOver(neighbour));
			connection.rollback();
		}
		for (UUID job : List.of(endsDuring, scheduled)) {
			assertThat(this.nodes.await(job, JobState.SUCCEEDED)).returns(1, JobDetails::attempt);
		}
		Polling.await("renewed").until(() -> !leaseIsOver(endsAfter));
		after.countDown();
		for (UUID job : List.of(endsAfter, neighbour)) {
			assertThat(this.nodes.await(job, JobState.SUCCEEDED)).returns(1, JobDetails::attempt)
				.returns(List.of(), JobDetails::errors);
		}
		assertThat(returned).hasValue(205);
	}

	private static void lock(Connection connection, UUID job) throws SQLException {
		try (PreparedStatement statement = connection
			.prepareStatement("select from workhorse.job_run where job_id = ? for update")) {
			statement.setObject(1, job);
			statement.execute();
		}
	}

	private static boolean leaseIsOver(UUID job) {
		return Boolean.TRUE.equals(database.jdbc()
			.queryForObject("select lease_until < workhorse.clock() from workhorse.job_run where job_id = ?",
					Boolean.class, job));
	}

}
