package dev.workhorse;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The rows of ended attempts, by which nodes notice an old snapshot.
 */
public final class DeadAttempts {

	private static final String ADD = """
			do $$ begin
			  -- no trigger sees these runs, and they need no jobs
			  set local session_replication_role = replica;
			  insert into workhorse.job_run (
			    job_id, queue, type, state, priority, run_at, attempt, worker, started_at, lease_until
			  )
			  select id, 'ended', 'ended', 'running', 0, now(), 1, id, now(), now()
			  from generate_series(1, %d) as i, cast(lpad(to_hex(i), 32, '0') as uuid) as id;
			  delete from workhorse.job_run where queue = 'ended' and state = 'running';
			end $$""";

	private DeadAttempts() {
	}

	/** While a snapshot keeps them, sweeps are a second apart for every 20,000. */
	public static void add(JdbcTemplate jdbc, int count) {
		jdbc.execute(ADD.formatted(count));
	}

	/** Whether a poll finds them, so that nodes continue from their cursors. */
	public static boolean areKept(JdbcTemplate jdbc, int count) {
		return jdbc.queryForObject("select workhorse.count_dead_attempts(?) > 0", Boolean.class, count);
	}

}
