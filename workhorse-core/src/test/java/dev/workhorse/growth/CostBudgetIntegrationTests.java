package dev.workhorse.growth;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.conductor.Conductor;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.sql.SchemaJdbc;
import dev.workhorse.internal.worker.attempt.Attempt;
import dev.workhorse.internal.worker.attempt.AttemptResult;
import dev.workhorse.internal.worker.attempt.ClaimedJob;
import dev.workhorse.internal.worker.claim.ClaimRequest;
import dev.workhorse.internal.worker.claim.PostgresClaims;
import dev.workhorse.internal.worker.recording.PostgresAttempts;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Budgets for the work that every job causes, in units that do not depend on the machine.
 * One more index lookup for each job exceeds them. Raise one only with a benchmark that
 * shows what it costs.
 */
@Tag(Kind.COST)
class CostBudgetIntegrationTests {

	private static final int JOBS = 200;

	private static final int STORED = 5_000;

	private static final Map<String, String> PAYLOAD = Map.of("text", "x".repeat(170));

	private static final HandlerDefinition HANDLER = HandlerDefinition.of("cost", Object.class, (payload, job) -> null);

	private static OwnPostgresServer server;

	private static TestDatabase database;

	private static JdbcTemplate jdbc;

	private static Workhorse workhorse;

	private static SchemaJdbc worker;

	private static final AtomicInteger keys = new AtomicInteger();

	@BeforeAll
	static void start() {
		server = PostgresServer.startOwn(Map.of("autovacuum", "off", "full_page_writes", "off",
				"shared_preload_libraries", "pg_stat_statements"));
		database = TestDatabase.createOn(server.server(), "budget",
				(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());
		jdbc = new JdbcTemplate(database.dataSource());
		jdbc.execute("create extension pg_stat_statements");
		// so that no slow moment looks like a wait for a lock
		jdbc.execute("create or replace function workhorse.clock() returns timestamptz language sql as 'select now()'");
		// The hashes of the keys decide how many index pages split, and each split adds
		// WAL.
		jdbc.execute("update workhorse.key_secret set generated = sha256('budget')");
		workhorse = Workhorse.builder(database.dataSource()).build();
		worker = new SchemaJdbc(database.newDataSource((pool) -> pool.setConnectionInitSql(BatchPlan.WORKER_SESSION)),
				"workhorse");
	}

	@BeforeEach
	void fill() {
		jdbc.execute("truncate workhorse.job, workhorse.job_run, workhorse.job_outcome");
		for (int stored = 0; stored < STORED; stored += 1_000) {
			workhorse.queue()
				.enqueueAll(Stream.generate(() -> new EnqueueRequest("cost", PAYLOAD, newKey())).limit(1_000).toList());
		}
		jdbc.execute("vacuum analyze workhorse.job, workhorse.job_run");
	}

	@AfterAll
	static void stop() {
		database.close();
		server.close();
	}

	@Test
	void request() {
		ofEach(() -> workhorse.queue().enqueue("cost", PAYLOAD, newKey())).assertWithin(1, 19, 1_160);
	}

	@Test
	void repeat() {
		ofEach(() -> workhorse.queue().enqueue("cost", PAYLOAD, EnqueueOptions.idempotencyKey("held"))).assertWithin(1,
				4, 0);
	}

	@Test
	void replacement() {
		ofEach(() -> workhorse.conductor().invoke("cost", PAYLOAD, InvokeOptions.dedupeKey("waiting"))).assertWithin(1,
				16, 260);
	}

	@Test
	void supersedingKeysOfAnotherNodeTriesNoReplacementFirst() {
		List<InvokeOptions> running = IntStream.rangeClosed(0, JOBS)
			.<InvokeOptions>mapToObj((i) -> InvokeOptions.dedupeKey("running-" + i))
			.toList();
		workhorse.conductor()
			.invokeAll(running.stream().map((key) -> new InvokeRequest("running", PAYLOAD, key)).toList());
		new PostgresClaims(worker, UUID.randomUUID(), Duration.ofMinutes(1), 10_000)
			.claim(new ClaimRequest("default", List.of("running"), null, running.size(), ClaimRequest.FROM_START));
		Conductor other = Workhorse.builder(database.dataSource()).build().conductor();
		Iterator<InvokeOptions> next = running.iterator();
		assertThat(ofEach(() -> other.invoke("running", PAYLOAD, next.next())).statements()).isEqualTo(3);
	}

	@Test
	void claim() {
		claimAhead();
		measure(this::claimAhead).assertWithin(1.0 / JOBS, 15, 430);
	}

	@Test
	void result() {
		PostgresAttempts attempts = new PostgresAttempts(worker, null, PostgresAttempts.DEFAULT_MAX_POSTPONEMENT);
		attempts.record(successes());
		List<AttemptResult> results = successes();
		measure(() -> assertThat(attempts.record(results)).hasSize(JOBS)).assertWithin(1.0 / JOBS, 13.5, 410);
	}

	private EnqueueOptions newKey() {
		return EnqueueOptions.idempotencyKey("key-" + keys.incrementAndGet());
	}

	private List<AttemptResult> successes() {
		return claimAhead().stream()
			.map((job) -> AttemptResult.succeeded(new Attempt(job, HANDLER, null, null), null, Duration.ZERO))
			.toList();
	}

	private List<ClaimedJob> claimAhead() {
		List<ClaimedJob> jobs = new PostgresClaims(worker, UUID.randomUUID(), Duration.ofMinutes(1), 10_000)
			.claim(new ClaimRequest("default", List.of("cost"), List.of("cost"), JOBS, ClaimRequest.FROM_START))
			.jobs();
		assertThat(jobs).hasSize(JOBS);
		return jobs;
	}

	private static Cost ofEach(Runnable request) {
		request.run();
		return measure(() -> IntStream.range(0, JOBS).forEach((i) -> request.run()));
	}

	private static Cost measure(Runnable work) {
		jdbc.execute("select pg_stat_statements_reset()");
		work.run();
		return jdbc.queryForObject(
				"select sum(calls), sum(shared_blks_hit + shared_blks_read), sum(wal_bytes) from pg_stat_statements where query like '%workhorse.%'",
				(row, index) -> new Cost(row.getDouble(1) / JOBS, row.getDouble(2) / JOBS, row.getDouble(3) / JOBS));
	}

	private record Cost(double statements, double blocks, double walBytes) {

		void assertWithin(double expectedStatements, double maxBlocks, double maxWalBytes) {
			assertThat(this.statements).as("statements of %s", this).isEqualTo(expectedStatements);
			assertThat(this.blocks).as("blocks of %s", this).isPositive().isLessThanOrEqualTo(maxBlocks);
			assertThat(this.walBytes).as("WAL of %s", this).isLessThanOrEqualTo(maxWalBytes);
		}

	}

}
