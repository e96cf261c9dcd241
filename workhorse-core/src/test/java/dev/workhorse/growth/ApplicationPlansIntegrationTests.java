package dev.workhorse.growth;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.Debounce;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.EnqueueRequest;
import dev.workhorse.conductor.EmitOptions;
import dev.workhorse.conductor.InvokeOptions;
import dev.workhorse.conductor.InvokeRequest;
import dev.workhorse.handler.ChildOptions;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.handler.JobContext;
import dev.workhorse.operations.Audit;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.Kind;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the plans of ordinary calls on the application's pool, which has PostgreSQL's
 * default settings. Only that pool's statements are tracked.
 */
@Tag(Kind.COST)
class ApplicationPlansIntegrationTests {

	/**
	 * The driver prepares a statement at its fifth use, and PostgreSQL then plans it five
	 * more times. Keys come back only from the second round on.
	 */
	private static final int WARM_UP_ROUNDS = 12;

	private static final int STORED = 20_000;

	private static final Duration HOUR = Duration.ofHours(1);

	private static final Audit AUDIT = new Audit("ada", "not needed");

	/** A piece of each statement that would otherwise be planned at each call. */
	private static final Map<String, String> GENERIC = Map.ofEntries(
			Map.entry("record-successes", "given.retention_ms, (select"),
			Map.entry("suspend-attempts", "jsonb_to_recordset(suspended.wait"),
			Map.entry("try-lock-runs", "is null as lost"),
			Map.entry("store-progress", "insert into workhorse.job_progress"),
			Map.entry("cancel-children", "and job.cancel_with_parent"),
			Map.entry("find-blocked-child", "with recursive ancestor"),
			Map.entry("find-running-attempts", "from run.lease_until"),
			Map.entry("try-lock-attempts", "is true as locked"), Map.entry("find-ended-jobs", "with recursive ended"),
			Map.entry("list-dependents", "link.job_id as position"),
			Map.entry("list-prerequisites", "link.place as position"),
			Map.entry("pass_on_origins", "select workhorse.pass_on_origins(array["));

	private static OwnPostgresServer server;

	private TestDatabase database;

	private JdbcTemplate jdbc;

	private DataSource applicationPool;

	private Workhorse node;

	@BeforeAll
	static void startServer() {
		server = PostgresServer.startOwn(Map.of("autovacuum", "off", "shared_preload_libraries", "pg_stat_statements",
				"pg_stat_statements.track", "none", "pg_stat_statements.track_planning", "on"));
	}

	@BeforeEach
	void startNode() {
		this.database = TestDatabase.createOn(server.server(), "plans",
				(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());
		this.jdbc = new JdbcTemplate(this.database.dataSource());
		this.jdbc.execute("create extension pg_stat_statements");
		this.applicationPool = singleConnection("set pg_stat_statements.track = 'all'");
		this.node = Workhorse.builder(this.applicationPool)
			.workerDataSource(singleConnection(BatchPlan.WORKER_SESSION))
			.transactionManager(new DataSourceTransactionManager(this.applicationPool))
			.manual()
			.lease(HOUR)
			.handler(HandlerDefinition.of("work", String.class, this::handle).inTransaction())
			.build();
		this.node.start();
	}

	@AfterEach
	void stopNode() {
		this.node.stop(Duration.ZERO);
		this.database.close();
	}

	@AfterAll
	static void stopServer() {
		server.close();
	}

	@Test
	void warmCallsAreNotPlannedAgain() {
		storeJobs();
		this.jdbc.execute("analyze");
		warmUp();
		makeOrdinaryCalls();
		// Only manual nodes count the written rows here. The function cancelled_until
		// is cheap to plan.
		assertThat(this.jdbc.queryForList("""
				select plans || ' plans: ' || left(query, 300)
				from pg_stat_statements
				where plans > 0 and query !~ 'pg_stat_get_xact_tuples|worker.cancelled_retention_ms'""", String.class))
			.isEmpty();
		assertThat(GENERIC).allSatisfy((name, piece) -> assertThat(blocksOfEachCall(piece)).as(name).isPositive());
	}

	@Test
	void plansThatWereMadeForSmallTablesServeLargeOnes() {
		makeOrdinaryCalls();
		this.jdbc.execute("vacuum analyze");
		warmUp();
		storeJobs();
		makeOrdinaryCalls();
		assertThat(GENERIC)
			.allSatisfy((name, piece) -> assertThat(blocksOfEachCall(piece)).as(name).isBetween(1.0, 80.0));
	}

	private void warmUp() {
		for (int round = 0; round < WARM_UP_ROUNDS; round++) {
			makeOrdinaryCalls();
		}
		this.jdbc.execute("select pg_stat_statements_reset()");
	}

	private void makeOrdinaryCalls() {
		UUID parent = this.node.queue().enqueue("work", "parent");
		UUID dependent = this.node.queue().enqueue("work", "interrupted", EnqueueOptions.defaults().after(parent));
		assertThat(this.node.workflows().dependents(parent)).hasSize(1);
		assertThat(this.node.workflows().prerequisites(dependent)).hasSize(1);
		run(parent);
		run(this.jdbc.queryForObject("select id from workhorse.job where parent_id = ?", UUID.class, parent));
		run(parent);
		this.node.workflows().signal(parent, "go", "now");
		run(parent);
		assertThat(this.node.workflows().await(parent, String.class, HOUR)).isEqualTo("parent");
		assertThat(this.node.jobs().find(parent)).isPresent();
		run(dependent);

		UUID cancelled = this.node.queue().enqueue("work", "parent");
		run(cancelled);
		this.node.jobs().cancelAndInterrupt(cancelled, AUDIT);
		// A request calls this function when it replaces a job that has begun.
		new JdbcTemplate(this.applicationPool).queryForList("select workhorse.pass_on_origins(array[?])", dependent);

		EnqueueRequest later = new EnqueueRequest("work", "", EnqueueOptions.defaults().delay(HOUR));
		this.node.queue().enqueueAll(Collections.nCopies(3, later));
		this.node.workflows().progress(this.node.workflows().enqueueGroup(later, List.of(later, later)).jobId());
		this.node.conductor().emit("paid", "", EmitOptions.dedupeKey(parent.toString()));
		useKeysAgain();
	}

	private void useKeysAgain() {
		run(this.node.conductor().invoke("work", "", InvokeOptions.latest("product")));
		run(this.node.queue().enqueue("work", "", EnqueueOptions.whileUnfinished("export")));
		this.node.conductor().invoke("work", "", InvokeOptions.throttle(HOUR, "report"));
		this.node.queue()
			.enqueue("work", "", EnqueueOptions.debounce(Debounce.reset(UUID.randomUUID().toString(), HOUR)));
		this.node.conductor().invokeAll(List.of(new InvokeRequest("work", "", InvokeOptions.dedupeKey("waiting"))));
	}

	private String handle(String payload, JobContext job) {
		if (payload.equals("parent")) {
			job.checkpoint("price", Integer.class, () -> 1);
			job.progress("priced");
			job.invokeChild("child", "work", "", ChildOptions.defaults().cancelWithParent().concurrencyKey("k"));
			job.awaitChild("child", String.class);
			job.awaitSignal("go", String.class, HOUR);
		}
		else if (payload.equals("interrupted")) {
			this.node.jobs().cancelAndInterrupt(job.jobId(), AUDIT);
		}
		return payload;
	}

	private void run(UUID job) {
		assertThat(this.node.run(job).orElseThrow().error()).isNull();
	}

	/** Store jobs, of which each is the child and the dependent of the one before. */
	private void storeJobs() {
		this.jdbc.execute(
				"""
						create view stored as
						select md5(n::text)::uuid as id, md5(greatest(n - 1, 1)::text)::uuid as before, n
						from generate_series(1, %d) as n;
						insert into workhorse.job (id, queue, type, payload, priority, options, created_at, parent_id, child_name,
						  depth, cancel_with_parent)
						select id, 'stored', 'stored', '1', 0, '{"maxAttempts": "1", "retryPolicy": "polynomial"}', now(),
						  before, n, 1, true
						from stored;
						insert into workhorse.job_run (job_id, queue, type, state, priority, run_at)
						select id, 'stored', 'stored', 'scheduled', 0, now() + interval '1 day' from stored where n %% 2 = 0;
						insert into workhorse.job_outcome (job_id, state, attempt, finished_at)
						select id, 'succeeded', 1, now() from stored where n %% 2 = 1;
						insert into workhorse.job_wait (job_id, name, kind, seq, fence, since, ended_at)
						select id, 'nap', 'sleep', 1, 1, now(), now() from stored;
						insert into workhorse.job_waiter (job_id) select id from stored;
						insert into workhorse.job_link (waiter_id, place, job_id, kind, own)
						select id, 1, before, 'after', false from stored"""
					.formatted(STORED));
	}

	private Double blocksOfEachCall(String piece) {
		return this.jdbc.queryForObject("""
				select sum(shared_blks_hit + shared_blks_read) / sum(calls)
				from pg_stat_statements
				where toplevel and strpos(query, ?) > 0""", Double.class, piece);
	}

	private HikariDataSource singleConnection(String settings) {
		return this.database.newDataSource((pool) -> {
			pool.setMaximumPoolSize(1);
			pool.setConnectionInitSql(settings);
		});
	}

}
