package dev.workhorse.benchmarks;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Holds a snapshot, and passes jobs through their states in set-based statements, which
 * leaves the dead rows of a long run.
 */
final class OldSnapshot {

	private static final String END_JOBS = """
			insert into workhorse.job (id, queue, type, payload, priority, options, created_at)
			select cast(lpad(to_hex(i), 32, '0') as uuid), '<queue>', 'benchmark', '1', 0, '{}',
			  now() - interval '1 minute' - (%1$d - i) * interval '5 milliseconds'
			from generate_series(1, %1$d) as i;
			insert into workhorse.job_run (job_id, queue, type, state, priority, run_at, concurrency_key)
			select id, queue, type, 'ready', priority, created_at, <key> from workhorse.job;
			update workhorse.job_run
			set state = 'running', attempt = 1, worker = job_id, started_at = run_at, lease_until = run_at;
			delete from workhorse.job_run""";

	private OldSnapshot() {
	}

	/**
	 * Return the statements that end as many jobs as they are formatted with.
	 * @param key an expression for the concurrency key of the job {@code id}
	 */
	static String endJobs(String queue, String key) {
		return END_JOBS.replace("<queue>", queue).replace("<key>", key);
	}

	static void hold(Connection report) throws SQLException {
		report.setAutoCommit(false);
		report.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
		try (Statement statement = report.createStatement()) {
			statement.execute("select 1");
		}
	}

}
