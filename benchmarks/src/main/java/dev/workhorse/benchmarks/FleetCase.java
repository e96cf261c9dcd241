package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The cases of {@link VersionNode} in which two web nodes enqueue the jobs of separate
 * workers, as in {@code fleet}. The rate is jobs per second of the server's processor
 * time.
 */
final class FleetCase implements AutoCloseable {

	/** What the {@linkplain VersionNode.Measured#details() details} of a case mean. */
	static final List<String> DETAILS = List.of("start delay, p50 ms", "p99 ms", "claims a job");

	private static final int WEB_NODES = 2;

	private static final int QUIET_RATE = 10;

	private static final int WARM_UP_RATE = 500;

	/** Workers hardly use the application's pool, and both versions share a server. */
	private static final int WORKERS_APPLICATION_POOL = 2;

	private final SteadyFlow flow = new SteadyFlow();

	private final Map<String, HikariDataSource> pools = new HashMap<>();

	private final String url;

	private final JdbcTemplate jdbc;

	private final Duration length;

	FleetCase(String url, JdbcTemplate jdbc, Duration length) {
		this.url = url;
		this.jdbc = jdbc;
		this.length = length;
	}

	VersionNode.Measured measure(int workers, QueueLimit limit, int rate) {
		return measure(new Fleet(JobSystem.WORKHORSE, workers, WEB_NODES, limit, true, rate));
	}

	/**
	 * Measure one node whose queue is not busy, and which enqueues its own jobs.
	 */
	VersionNode.Measured measureQuiet(boolean inTransaction) {
		return measure(new Fleet(JobSystem.WORKHORSE, 1, 0, QueueLimit.NONE, inTransaction, QUIET_RATE));
	}

	private VersionNode.Measured measure(Fleet fleet) {
		int rate = fleet.rate();
		this.jdbc.execute("create extension if not exists pg_stat_statements");
		this.jdbc.execute(Orders.CREATE);
		this.jdbc.execute("truncate orders");
		try (FleetLauncher.Started started = start(fleet)) {
			// emptying the tables has discarded the plans
			this.flow.sendAtRandom(started::enqueue, WARM_UP_RATE, this.length.dividedBy(4));
			this.flow.sendAtRandom(started::enqueue, rate, this.length.dividedBy(6));
			Statements.resetInDatabase(this.jdbc);
			Supplier<Duration> time = ProcessorTime.ofServerFromNow(this.jdbc);
			List<Double> delays = this.flow.sendAtRandom(started::enqueue, rate, this.length);
			double jobsPerSecond = delays.size() * 1e9 / time.get().toNanos();
			double claims = Statements.readInDatabase(this.jdbc).claims();
			return new VersionNode.Measured(jobsPerSecond,
					List.of(Figures.percentile(delays, 0.5), Figures.percentile(delays, 0.99), claims / delays.size()));
		}
	}

	private FleetLauncher.Started start(Fleet fleet) {
		List<FleetNode> workers = new ArrayList<>();
		for (int i = 0; i < fleet.workers(); i++) {
			workers.add(WorkhorseNode.worker(pool("application " + i, WORKERS_APPLICATION_POOL), workerPool(i),
					fleet.limit(), this.flow));
		}
		List<FleetNode> webNodes = new ArrayList<>();
		for (int i = 0; i < fleet.webNodes(); i++) {
			webNodes.add(WorkhorseNode.web(pool("web " + i, FleetLauncher.POOL), fleet.limit()));
		}
		return new FleetLauncher.Started(fleet, workers, webNodes);
	}

	private DataSource pool(String node, int size) {
		return this.pools.computeIfAbsent(node, (name) -> {
			HikariDataSource pool = new HikariDataSource();
			pool.setJdbcUrl(this.url);
			pool.setMaximumPoolSize(size);
			return pool;
		});
	}

	private DataSource workerPool(int number) {
		return this.pools.computeIfAbsent("worker " + number, (name) -> VersionNode.workerPool(this.url));
	}

	@Override
	public void close() {
		this.pools.values().forEach(HikariDataSource::close);
	}

}
