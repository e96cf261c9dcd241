package dev.workhorse.growth;

import java.time.Duration;
import java.util.function.IntToLongFunction;
import java.util.function.UnaryOperator;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.CoreDatabase;
import dev.workhorse.handler.Handler;
import dev.workhorse.handler.HandlerDefinition;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.worker.Waits;
import dev.workhorse.runtime.Loops;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.runtime.WorkhorseBuilder;
import dev.workhorse.testsupport.StatementCounter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Compares the cost of an operation at two sizes of what is stored, on a node whose loops
 * the test runs itself. {@code -Dworkhorse.test.full=true} selects the large sizes.
 */
@TestInstance(Lifecycle.PER_CLASS)
abstract class AbstractGrowthTests {

	CoreDatabase database;

	JdbcTemplate jdbc;

	StatementCounter counter;

	Workhorse node;

	Loops loops;

	private HikariDataSource session;

	@BeforeAll
	void createDatabase() {
		this.database = CoreDatabase.unused();
		this.database.turnAutovacuumOff();
		// A session can flush only its own statistics, so everything runs in one.
		this.session = this.database.database().newDataSource((config) -> {
			config.setMaximumPoolSize(1);
			config.setConnectionInitSql("set enable_seqscan = off; set enable_bitmapscan = off; set jit = off;"
					+ " set plan_cache_mode = force_generic_plan");
		});
		this.jdbc = new JdbcTemplate(this.session);
		this.counter = StatementCounter.on(this.session);
	}

	@AfterEach
	void reset() {
		if (this.node != null) {
			Waits.stop(this.node);
		}
		sql("""
				truncate workhorse.job, workhorse.job_run, workhorse.job_outcome, workhorse.job_event, workhorse.event,
				  workhorse.checkpoint, workhorse.job_wait, workhorse.follow_up, workhorse.start_log,
				  workhorse.shared_look, workhorse.awaited_event, workhorse.declaration cascade""");
	}

	@AfterAll
	void dropDatabase() {
		this.session.close();
		this.database.close();
	}

	final void assertFlat(String measure, int size, IntToLongFunction cost) {
		assertFlat(measure, size, 1.5, cost);
	}

	/** Allow for CPU times that vary, or for small indexes that gain a level. */
	final void assertRoughlyFlat(String measure, int size, IntToLongFunction cost) {
		assertFlat(measure, size, 3, cost);
	}

	private void assertFlat(String measure, int size, double maxFactor, IntToLongFunction cost) {
		long small = cost.applyAsLong(size);
		reset();
		long large = cost.applyAsLong(10 * size);
		System.out.printf("Growth of %s: %,d at %,d and %,d at %,d%n", measure, small, size, large, 10 * size);
		assertThat(large).as(measure).isPositive().isLessThanOrEqualTo((long) (small * maxFactor));
	}

	/** Start a node with a handler for the type {@code work}. */
	final void start(Handler<String> handler) {
		start(handler, UnaryOperator.identity());
	}

	final void start(Handler<String> handler, UnaryOperator<WorkhorseBuilder> settings) {
		this.node = settings
			.apply(Workhorse.builder(this.counter.dataSource())
				.manual()
				.maxAttempts(1)
				.lease(Duration.ofMinutes(30))
				.handler(HandlerDefinition.of("work", String.class, handler)))
			.build();
		this.node.start();
		this.loops = Loops.of(this.node);
	}

	final void poll() {
		this.loops.poll();
	}

	final Maintenance.Removed maintain() {
		return this.loops.maintain();
	}

	final void sql(String statement, Object... values) {
		this.jdbc.update(statement, values);
	}

	final long count(String from) {
		return this.jdbc.queryForObject("select count(*) from workhorse." + from, Long.class);
	}

	/** Store jobs from three days ago, whose payloads count from 1. */
	final void seedJobs(String type, int count) {
		sql("""
				insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
				select cast(left(md5(?), 8) || lpad(to_hex(n), 24, '0') as uuid), 'default', ?, to_jsonb(n), 0,
				  '{"maxAttempts": "1", "retryPolicy": "polynomial"}', now() - interval '3 days' + n * interval '1 ms'
				from generate_series(1, ?) as n""", type, type, count);
	}

	/** Count the table and index blocks that some work reads. */
	final long blocks(Runnable work) {
		long before = blocksSoFar();
		work.run();
		return blocksSoFar() - before;
	}

	/**
	 * Measure the CPU time that the server spends on some work, in microseconds. Unlike
	 * blocks, it shows comparisons in memory. Only a server on Linux tells it.
	 */
	final long serverMicros(Runnable work) {
		long before = serverNanosSoFar();
		work.run();
		return (serverNanosSoFar() - before) / 1_000;
	}

	private long serverNanosSoFar() {
		String times = this.jdbc.queryForObject("select pg_read_file('/proc/self/schedstat', 0, 100, true)",
				String.class);
		assumeThat(times).as("the CPU time of the server's process").isNotNull().doesNotStartWith("0 0 0");
		return Long.parseLong(times.substring(0, times.indexOf(' ')));
	}

	private long blocksSoFar() {
		this.jdbc.execute("select pg_stat_force_next_flush()");
		return this.jdbc.queryForObject("""
				select sum(pg_stat_get_blocks_fetched(oid) + pg_stat_get_blocks_fetched(reltoastrelid))
				from pg_class
				where relnamespace = cast('workhorse' as regnamespace)""", Long.class);
	}

}
