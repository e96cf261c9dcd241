package dev.workhorse.benchmarks;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.internal.setup.PlannerSettings;
import dev.workhorse.runtime.Workhorse;
import dev.workhorse.testsupport.OwnPostgresServer;
import dev.workhorse.testsupport.PostgresServer;
import dev.workhorse.testsupport.TestDatabase;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * A durable server of its own with one database, in which Workhorse and its peers have
 * their tables.
 */
final class BenchmarkDatabase implements AutoCloseable {

	/** The {@code application_name} of the pools that are measured. */
	static final String NODE = "node";

	static final String SHARED_BUFFERS = "512MB";

	private static final Map<String, String> SETTINGS = Map.of("fsync", "on", "synchronous_commit", "on",
			"min_wal_size", "2GB", "max_wal_size", "8GB", "checkpoint_timeout", "1h", "max_connections", "400",
			"shared_preload_libraries", "pg_stat_statements");

	/** As the auto-configuration sets them on the worker's own connections. */
	static final String PLANNER_SETTINGS = PlannerSettings.SQL;

	private static final String FILL = """
			with job as (
			  insert into workhorse.job (id, queue, type, payload, priority, options, run_at, created_at)
			  select cast(lpad(to_hex(txid_current()), 16, '0') || lpad(to_hex(i), 16, '0') as uuid),
			    'default', 'benchmark', jsonb_build_object('number', i, 'text', repeat('x', 170)),
			    0, '{"maxAttempts": "25", "retryPolicy": "polynomial"}', case when ? = 'scheduled' then workhorse.clock() + interval '1 day' end,
			    workhorse.clock()
			  from generate_series(1, ?) as i
			  returning id, run_at, created_at
			)
			insert into workhorse.job_run (job_id, queue, type, state, priority, run_at)
			select id, 'default', 'benchmark', ?, 0, coalesce(run_at, created_at) from job
			""";

	static final String TRUNCATE = """
			truncate workhorse.job, workhorse.job_run, workhorse.job_outcome, workhorse.job_event, workhorse.follow_up,
			  workhorse.recurring_job, workhorse.checkpoint, workhorse.job_waiter, workhorse.job_link, workhorse.link_notice
			""";

	private final OwnPostgresServer server;

	private final TestDatabase database;

	private final List<HikariDataSource> pools = new ArrayList<>();

	private final JdbcTemplate jdbc;

	private final SimulatedNetwork network;

	BenchmarkDatabase(Distance distance) throws IOException, SQLException {
		this(distance, SHARED_BUFFERS);
	}

	BenchmarkDatabase(Distance distance, String sharedBuffers) throws IOException, SQLException {
		Map<String, String> settings = new HashMap<>(SETTINGS);
		settings.put("shared_buffers", sharedBuffers);
		this.server = PostgresServer.startOwn(settings);
		this.database = TestDatabase.createOn(this.server.server(), "benchmarks",
				(dataSource) -> Workhorse.builder(dataSource).build().prepareSchema());
		this.jdbc = new JdbcTemplate(this.database.dataSource());
		this.jdbc.execute("create extension pg_stat_statements");
		this.network = new SimulatedNetwork(this.database.jdbcUrl(), this.jdbc, distance);
	}

	/**
	 * Log files that are written for the first time cost up to four times as much as
	 * recycled ones.
	 */
	void warmLog() {
		this.jdbc.execute("create table filler as select repeat(md5(i::text), 100) from generate_series(1, 400000) i");
		this.jdbc.execute("drop table filler");
		checkpoint();
	}

	void checkpoint() {
		this.jdbc.execute("checkpoint");
	}

	/**
	 * Bring statistics up to date and dirty pages to disk, so that what is measured next
	 * does not pay for what was written before.
	 */
	void settle() {
		this.jdbc.execute("vacuum (analyze)");
		checkpoint();
	}

	/**
	 * Kill the server, and start it again.
	 * @return the time from that start until it answers
	 */
	Duration crashAndRecover() throws SQLException {
		this.server.kill();
		long start = System.nanoTime();
		this.server.start();
		Duration time = Duration.ofNanos(System.nanoTime() - start);
		this.database.dataSource().unwrap(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections();
		return time;
	}

	void truncate() {
		this.jdbc.execute(TRUNCATE);
	}

	/**
	 * Write many jobs at once, without the API. Their ids ascend, as real ones do.
	 * @param state {@code ready}, or {@code scheduled} for those that are due in a day
	 */
	void fill(int jobs, String state) {
		fill("workhorse", jobs, state);
	}

	void fill(String schema, int jobs, String state) {
		this.jdbc.update(FILL.replace("workhorse.", schema + "."), state, jobs, state);
	}

	/**
	 * Start to measure the processor time of this server, and of no other.
	 */
	Supplier<Duration> serverTimeFromNow() {
		return ProcessorTime.ofServerFromNow(this.jdbc);
	}

	/**
	 * Vacuum as autovacuum does for tables in use: in one process, and keeping their
	 * pages.
	 * @return the server's processor time for that
	 */
	Duration vacuum(String tables) {
		Supplier<Duration> time = serverTimeFromNow();
		this.jdbc.execute("vacuum (parallel 0, truncate false) " + tables);
		return time.get();
	}

	JdbcTemplate jdbc() {
		return this.jdbc;
	}

	/**
	 * Return the pool for preparations, whose round trips are neither counted nor
	 * delayed.
	 */
	DataSource dataSource() {
		return this.database.dataSource();
	}

	String jdbcUrl() {
		return this.network.route(this.database.jdbcUrl());
	}

	/**
	 * Create another database without any table, which ends with the server.
	 * @return its JDBC URL
	 */
	String emptyDatabase() {
		return this.network.route(TestDatabase.createOn(this.server.server(), "empty", (dataSource) -> {
		}).jdbcUrl());
	}

	/**
	 * Open a pool, which lasts until the end of the workload at the latest.
	 */
	HikariDataSource pool(int size) {
		return remember(this.database.newDataSource((config) -> {
			config.setMaximumPoolSize(size);
			config.setMinimumIdle(size);
			connect(config);
		}));
	}

	HikariDataSource workerPool() {
		return remember(this.database.newDataSource((config) -> {
			config.setMaximumPoolSize(5);
			config.setConnectionInitSql(PLANNER_SETTINGS);
			config.addDataSourceProperty("prepareThreshold", 1);
			connect(config);
		}));
	}

	private void connect(HikariConfig config) {
		config.setJdbcUrl(jdbcUrl());
		config.addDataSourceProperty("ApplicationName", NODE);
		config.addDataSourceProperty("socketFactory", RoundTrips.class.getName());
	}

	private HikariDataSource remember(HikariDataSource pool) {
		this.pools.add(pool);
		return pool;
	}

	void closePools() {
		this.pools.forEach(HikariDataSource::close);
		this.pools.clear();
	}

	/**
	 * What figures depend on.
	 */
	String facts() {
		String server = this.jdbc.queryForObject("select current_setting('server_version')", String.class);
		int cores = Runtime.getRuntime().availableProcessors();
		return "PostgreSQL %s, Java %s, %d cores".formatted(server, System.getProperty("java.version"), cores)
				+ this.network.facts();
	}

	@Override
	public void close() throws IOException, SQLException {
		try (this.server; this.database) {
			closePools();
			this.network.close();
		}
	}

}
