package dev.workhorse.benchmarks;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;

import com.zaxxer.hikari.HikariDataSource;
import dev.workhorse.internal.maintenance.Maintenance;
import dev.workhorse.internal.maintenance.RetentionSettings;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Runs Workhorse's maintenance as if the keys and the retention of all jobs had expired.
 */
final class Retention {

	/** Stays an SQL function, so that statements inline it as they do the real clock. */
	private static final String TWO_DAYS_LATER = """
			create or replace function workhorse.clock() returns timestamptz
			language sql volatile
			as $$ select pg_catalog.clock_timestamp() + interval '2 days' $$
			""";

	private Retention() {
	}

	/**
	 * Remove all jobs, which must have succeeded.
	 * @return the server's processor time for that
	 */
	static Duration removeAll(BenchmarkDatabase database) {
		JdbcTemplate jdbc = database.jdbc();
		String clock = jdbc.queryForObject("select pg_get_functiondef('workhorse.clock'::regproc)", String.class);
		try (HikariDataSource pool = database.workerPool()) {
			// finds nothing yet, but warms up the connection
			maintain(pool);
			jdbc.execute(TWO_DAYS_LATER);
			Supplier<Duration> time = database.serverTimeFromNow();
			maintain(pool);
			Duration spent = time.get();
			if (!jdbc.queryForList("select 1 from workhorse.job limit 1").isEmpty()) {
				throw new IllegalStateException("Maintenance did not remove all jobs");
			}
			return spent;
		}
		finally {
			jdbc.execute(Objects.requireNonNull(clock));
		}
	}

	private static void maintain(HikariDataSource pool) {
		new Maintenance(pool, "workhorse", RetentionSettings.DEFAULTS).run();
	}

}
