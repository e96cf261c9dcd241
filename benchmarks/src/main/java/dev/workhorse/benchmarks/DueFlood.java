package dev.workhorse.benchmarks;

import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.EnqueueOptions;
import dev.workhorse.benchmarks.IncidentApplication.Probe;
import dev.workhorse.benchmarks.IncidentApplication.Wait;
import dev.workhorse.runtime.Workhorse;

/**
 * Measures how late the jobs of another queue start while many jobs of one queue come due
 * together. Probes follow one another until all those jobs are ready, or a minute is
 * over.
 */
final class DueFlood {

	/** The time for the node to start before the jobs come due. */
	private static final Duration LEAD = Duration.ofSeconds(25);

	private static final Duration MAX_PROBING = Duration.ofMinutes(1);

	private static final Duration PATIENCE = Duration.ofMinutes(5);

	/** Unlike the tests' clock, this one reads no table. */
	private static final String MOVE_CLOCK = """
			create or replace function workhorse.clock() returns timestamptz
			language sql volatile
			as $$ select pg_catalog.clock_timestamp() + interval '%d milliseconds' $$
			""";

	private static final String MILLIS_UNTIL_DUE = """
			select cast(extract(epoch from min(run_at) - workhorse.clock()) * 1000 as bigint)
			from workhorse.job_run
			where state = 'scheduled' and after_id is null
			""";

	private static final String NOT_READY = """
			select count(*)
			from (
			  select from workhorse.job_run
			  where state = 'scheduled' and after_id is null and queue = 'default'
			  order by run_at
			  limit ?
			) as scheduled
			""";

	private static final String INTACT_JOBS = """
			select (select count(*) from workhorse.job_run where queue = 'default') + count(*)
			from workhorse.job_outcome
			join workhorse.job on id = job_id
			where queue = 'default' and state = 'succeeded' and attempt = 1
			""";

	private final IncidentStore store;

	private final Map<Wait, Figures> delays = new EnumMap<>(Wait.class);

	private int rounds;

	private DueFlood(IncidentStore store) {
		this.store = store;
	}

	static String table(BenchmarkDatabase database, int jobs) throws IOException, InterruptedException {
		try (IncidentStore store = IncidentJobs.DELAYED.fill(database, jobs)) {
			DueFlood flood = new DueFlood(store);
			flood.measure();
			long intact = store.number(INTACT_JOBS);
			if (intact != jobs) {
				throw new IllegalStateException(
						"Only %d of %d jobs are unfinished or succeeded at once".formatted(intact, jobs));
			}
			return flood.table(jobs);
		}
	}

	private void measure() throws InterruptedException {
		// The due time is fixed before the fill, whose duration is unknown.
		this.store.jdbc().execute(MOVE_CLOCK.formatted(this.store.number(MILLIS_UNTIL_DUE) - LEAD.toMillis()));
		long due = System.nanoTime() + LEAD.toNanos();
		IncidentNode node = IncidentNode.withDefaults(this.store);
		try (node; HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(this.store.url());
			pool.setMaximumPoolSize(2);
			Workhorse client = Workhorse.builder(pool).build();
			client.prepareSchema();
			// The first probes come due just after the flood.
			TimeUnit.NANOSECONDS.sleep(due - IncidentApplication.WAIT.toNanos() / 2 - System.nanoTime());
			long end = System.nanoTime() + MAX_PROBING.toNanos();
			do {
				probe(client);
			}
			while (System.nanoTime() - end < 0 && this.store.number(NOT_READY, 1) > 0);
		}
	}

	private void probe(Workhorse client) {
		Map<Wait, UUID> probes = new EnumMap<>(Wait.class);
		for (Wait wait : Wait.values()) {
			Duration delay = (wait == Wait.DELAY) ? IncidentApplication.WAIT : Duration.ZERO;
			Probe probe = new Probe(wait, System.currentTimeMillis());
			probes.put(wait, client.queue().enqueue(probe, EnqueueOptions.defaults().delay(delay)));
		}
		probes.forEach((wait, id) -> {
			long millis = Objects.requireNonNull(client.workflows().await(id, Long.class, PATIENCE));
			this.delays.computeIfAbsent(wait, (key) -> new Figures()).add(millis / 1e3);
		});
		this.rounds++;
	}

	private String table(int jobs) {
		StringBuilder table = new StringBuilder(
				"| wait in another queue, while %s jobs come due | start after its end, s |\n|---|--:|\n"
					.formatted(Figures.number(jobs)));
		this.delays.forEach((wait, seconds) -> table
			.append("| %s | %s |\n".formatted(wait.name().toLowerCase(Locale.ROOT), seconds.spread(Figures::precise))));
		return table
				+ "\nEach row measures %d jobs. When the last had started, %s jobs of the flood were still to be made ready.\n"
					.formatted(this.rounds, Figures.number((double) this.store.number(NOT_READY, jobs)));
	}

}
