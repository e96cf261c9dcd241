package dev.workhorse.internal.worker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.Invariants;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.operations.reports.Internals;
import dev.workhorse.observation.WorkhorseListener;
import dev.workhorse.operations.JobDetails;
import dev.workhorse.operations.JobState;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.DatabaseClock;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.Polling;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests with a database server that goes away under running handlers and comes back.
 */
@Tag(Kind.PROCESS)
class DatabaseOutageIntegrationTests {

	private static final Duration OUTAGE = Nodes.LONG_LEASE.multipliedBy(2);

	private final List<Workhorse> nodes = new ArrayList<>();

	@AfterEach
	void stopNodes() {
		this.nodes.forEach((node) -> node.stop(Duration.ZERO));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void nodesResumeByThemselvesAndNothingRunsTwice(boolean pooled) {
		try (OwnPostgresServer own = PostgresServer.startOwn();
				TestDatabase database = TestDatabase.createOn(own.server(), "outage",
						(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema())) {
			DataSource dataSource = (pooled) ? database.dataSource() : plain(database);
			CountDownLatch during = new CountDownLatch(1);
			CountDownLatch after = new CountDownLatch(1);
			Map<UUID, AtomicInteger> runs = new ConcurrentHashMap<>();
			List<UUID> lost = new CopyOnWriteArrayList<>();
			for (int i = 0; i < 2; i++) {
				this.nodes.add(Workhorse.builder(dataSource)
					.lease(Nodes.LONG_LEASE)
					.pollInterval(Duration.ofMillis(100))
					.workOn("default", 4)
					.listener(new WorkhorseListener() {

						@Override
						public void onLeaseLost(UUID jobId, String queue, String type) {
							lost.add(jobId);
						}

					})
					.handler(HandlerDefinition.of("outage", String.class, (payload, context) -> {
						runs.computeIfAbsent(context.jobId(), (id) -> new AtomicInteger()).incrementAndGet();
						("during".equals(payload) ? during : after).await();
						return payload;
					}))
					.build());
			}
			this.nodes.forEach(Workhorse::start);
			Workhorse node = this.nodes.get(0);
			List<UUID> jobs = new ArrayList<>();
			for (int i = 0; i < 6; i++) {
				jobs.add(node.queue().enqueue("outage", (i % 2 == 0) ? "during" : "after"));
			}
			Polling.await("all run").until(() -> runs.size() == jobs.size());
			List<Loops> loops = this.nodes.stream().map(Loops::of).toList();
			DatabaseClock clock = installClockThatJumpsAtARestart(database.dataSource());
			own.stop();
			during.countDown();
			Polling.await("three handlers return")
				.until(() -> this.nodes.stream()
					.mapToInt((each) -> Internals.of(each).workerStatus().inFlight().get("default"))
					.sum() == 3);
			Loops.advance(OUTAGE, loops);
			own.start();
			Polling.await("both work again")
				.until(() -> this.nodes.stream().allMatch((each) -> Internals.of(each).workerStatus().working()));
			// For the test's own calls: the pool trusts connections for half a second,
			// and
			// the restart can be quicker.
			((HikariDataSource) database.dataSource()).getHikariPoolMXBean().softEvictConnections();
			loops.forEach(Loops::poll);
			Loops.pass(Nodes.LONG_LEASE.multipliedBy(2), clock, loops);
			after.countDown();
			for (UUID job : jobs) {
				JobDetails done = Polling.await("end of " + job)
					.until(() -> node.jobs().find(job).orElseThrow(), (found) -> found.state().isFinished());
				assertThat(done).returns(JobState.SUCCEEDED, JobDetails::state).returns(1, JobDetails::attempt);
			}
			assertThat(runs.values()).extracting(AtomicInteger::get).containsOnly(1);
			assertThat(lost).isEmpty();
			UUID next = node.queue().enqueue("outage", "after");
			Polling.await("next job").until(() -> node.jobs().find(next).orElseThrow().state() == JobState.SUCCEEDED);
			this.nodes.forEach((each) -> each.stop(Duration.ofSeconds(5)));
			Invariants.check(dataSource);
		}
	}

	/** A clock cannot be moved while its server is down. */
	private static DatabaseClock installClockThatJumpsAtARestart(DataSource dataSource) {
		DatabaseClock clock = DatabaseClock.install(dataSource);
		new JdbcTemplate(dataSource).execute("""
				create or replace function workhorse.clock() returns timestamptz
				language sql volatile
				as $$
				select clock_timestamp() + shift + cast(pg_postmaster_start_time() > '%s' as integer) * interval '%s'
				from workhorse_test.clock_offset
				$$""".formatted(clock.now(), OUTAGE));
		return clock;
	}

	private static DataSource plain(TestDatabase database) {
		PGSimpleDataSource dataSource = new PGSimpleDataSource();
		dataSource.setUrl(database.jdbcUrl());
		return dataSource;
	}

}
