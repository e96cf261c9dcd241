package dev.workhorse.benchmarks;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.internal.maintenance.Maintenance;

import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;

/**
 * The tables of one system, with the finished jobs of the past.
 */
final class DayStore {

	private static final String BYTES = """
			select sum(pg_total_relation_size(relid)) from pg_stat_user_tables
			where schemaname || '.' || relname like ?
			""";

	private static final String REMOVE_OLDEST_FIFTH = """
			with outcome as (
			  delete from workhorse.job_outcome
			  where job_id in (select id from workhorse.job order by id limit (select count(*) / 5 from workhorse.job))
			  returning job_id
			)
			delete from workhorse.job where id in (select job_id from outcome)
			""";

	private final BenchmarkDatabase database;

	private final JobSystem system;

	private final Tables tables;

	DayStore(BenchmarkDatabase database, JobSystem system) {
		this.database = database;
		this.system = system;
		this.tables = switch (system) {
			case WORKHORSE -> new Tables("workhorse.%", "workhorse.job");
			case JOBRUNR -> new Tables("public.jobrunr%", "jobrunr_jobs");
			case DBOS -> new Tables("dbos.%", "dbos.workflow_status");
			case DB_SCHEDULER -> new Tables("public.scheduled_tasks", "scheduled_tasks");
		};
	}

	/**
	 * Copy the only job, which has succeeded, into the past. The indexes stay in place,
	 * since one that is built afterwards is denser than one that has grown.
	 */
	void fill(Traffic traffic, double scale) throws IOException {
		if (this.system != JobSystem.DB_SCHEDULER) {
			long seconds = traffic.kept().toSeconds();
			String sql = new ClassPathResource("fill-day-" + this.system + ".sql", getClass())
				.getContentAsString(StandardCharsets.UTF_8);
			new NamedParameterJdbcTemplate(this.database.jdbc()).update(sql,
					Map.of("seconds", seconds, "jobs", (int) (traffic.rate() * seconds * scale)));
		}
		this.database.settle();
		if (this.system == JobSystem.WORKHORSE) {
			// A store that has grown has had clean-ups before. The first reads every job
			// that is kept for its key.
			try (HikariDataSource pool = this.database.workerPool()) {
				new Maintenance(pool, "workhorse", traffic.retentionSettings()).run();
			}
		}
	}

	long jobs() {
		return number("select count(*) from " + this.tables.jobs());
	}

	/**
	 * Return how many jobs were removed so far. Sessions report that some seconds late.
	 */
	long removedJobs() {
		return number("select n_tup_del from pg_stat_user_tables where relid = cast(? as regclass)",
				this.tables.jobs());
	}

	long bytes() {
		return number(BYTES, this.tables.pattern());
	}

	long keyIndexBytes() {
		return number("select pg_relation_size('workhorse.job_key_hash_uq')");
	}

	/**
	 * Measure the vacuum of Workhorse's large tables, which autovacuum begins only once a
	 * fifth of their rows is dead.
	 */
	Vacuum vacuumAFifth() {
		this.database.jdbc().execute("alter table workhorse.job set (autovacuum_enabled = false)");
		this.database.jdbc().execute("alter table workhorse.job_outcome set (autovacuum_enabled = false)");
		double jobs = this.database.jdbc().update(REMOVE_OLDEST_FIFTH);
		this.database.checkpoint();
		Usage before = Usage.read(this.database.jdbc());
		Duration time = this.database.vacuum("workhorse.job, workhorse.job_outcome");
		return new Vacuum(time.toNanos() / 1e3 / jobs,
				Usage.read(this.database.jdbc()).since(before).walBytes() / jobs);
	}

	private long number(String query, Object... values) {
		return Objects.requireNonNull(this.database.jdbc().queryForObject(query, Long.class, values));
	}

	/**
	 * The cost of a vacuum for each removed job.
	 *
	 * @param micros the server's CPU time
	 * @param walBytes the log that it writes
	 */
	record Vacuum(double micros, double walBytes) {

	}

	/**
	 * Where a system stores its data.
	 *
	 * @param pattern matches the qualified names of all its tables
	 * @param jobs the table that has a row for each job
	 */
	private record Tables(String pattern, String jobs) {

	}

}
