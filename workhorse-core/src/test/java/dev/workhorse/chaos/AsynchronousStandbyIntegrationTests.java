package dev.workhorse.chaos;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueOutcome;
import dev.workhorse.EnqueueResult;
import dev.workhorse.Invariants;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what happens when a standby takes over that has not got the latest commits.
 */
@Tag(Kind.PROCESS)
class AsynchronousStandbyIntegrationTests {

	private static final String REPLAYED = """
			select count(*) > 0 from pg_stat_replication where replay_lsn >= pg_current_wal_lsn()
			""";

	private final List<String> runs = new CopyOnWriteArrayList<>();

	private final AtomicInteger longRuns = new AtomicInteger();

	private final CountDownLatch[] longEnds = { new CountDownLatch(1), new CountDownLatch(1) };

	@Test
	void forgottenWorkIsRepeatedAndItsHandlersWriteNothing() {
		try (OwnPostgresServer primary = PostgresServer.startOwn(Map.of("fsync", "off"));
				OwnPostgresServer standby = primary.startStandby();
				HikariDataSource pool = Pools.pool(primary.jdbcUrlOfPrimary(standby), Nature.WILD, 20)) {
			Workhorse node = Workhorse.builder(pool)
				.lease(Nature.WILD.lease())
				.pollInterval(Duration.ofMillis(50))
				.workOn("default", 3)
				.handler(HandlerDefinition.of("short", String.class, (payload, job) -> this.runs.add(payload)))
				.handler(HandlerDefinition.of("long", String.class, (payload, job) -> {
					int run = this.longRuns.getAndIncrement();
					this.longEnds[run].await();
					return run;
				}))
				.build();
			node.prepareSchema();
			UUID running = enqueue(node, "long", "running").jobId();
			UUID done = enqueue(node, "short", "done").jobId();
			JdbcTemplate jdbc = new JdbcTemplate(pool);
			Polling.await("standby has it all").until(() -> jdbc.queryForObject(REPLAYED, Boolean.class));
			standby.stop();

			UUID forgotten = enqueue(node, "short", "forgotten").jobId();
			node.start();
			try {
				Polling.await("all have run").until(() -> this.runs.size() == 2 && this.longRuns.get() == 1);
				await(node, done, JobState.SUCCEEDED);
				await(node, forgotten, JobState.SUCCEEDED);
				primary.kill();
				standby.start();
				standby.promote();

				EnqueueResult again = Polling.await("an answer")
					.until(() -> enqueueAgain(node), (answer) -> answer != null);
				assertThat(again.outcome()).isEqualTo(EnqueueOutcome.ACCEPTED);
				assertThat(node.jobs().find(forgotten)).isEmpty();
				assertThat(enqueue(node, "short", "done")).returns(EnqueueOutcome.REPLAYED, EnqueueResult::outcome)
					.returns(done, EnqueueResult::jobId);
				await(node, done, JobState.SUCCEEDED);
				await(node, again.jobId(), JobState.SUCCEEDED);
				assertThat(this.runs).containsExactlyInAnyOrder("done", "forgotten", "done", "forgotten");

				Polling.await("second run beside the first").until(() -> this.longRuns.get() == 2);
				this.longEnds[0].countDown();
				Polling.await("first run is over")
					.until(() -> Internals.of(node).workerStatus().inFlight().get("default") == 1);
				assertThat(node.jobs().find(running).orElseThrow().state()).isEqualTo(JobState.RUNNING);
				this.longEnds[1].countDown();
				assertThat(await(node, running, JobState.SUCCEEDED)).returns("1", JobDetails::result);
				Invariants.check(pool);
			}
			finally {
				node.stop(Duration.ZERO);
			}
		}
	}

	private static EnqueueResult enqueueAgain(Workhorse node) {
		try {
			return enqueue(node, "short", "forgotten");
		}
		catch (DataAccessException ex) {
			return null;
		}
	}

	private static EnqueueResult enqueue(Workhorse node, String type, String key) {
		return node.queue().enqueueWithResult(type, key, EnqueueOptions.idempotencyKey(key));
	}

	private static JobDetails await(Workhorse node, UUID job, JobState state) {
		return Polling.await(state + " of " + job)
			.until(() -> node.jobs().find(job).orElseThrow(), (details) -> details.state() == state);
	}

}
