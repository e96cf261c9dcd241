package dev.workhorse.chaos;

import java.util.List;

import dev.workhorse.handler.HandlerDefinition;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * The hint of a web node that enqueues a steady flow of jobs. The callers send none
 * themselves, because their nodes are not started. The workers then claim in rotation and
 * store results with their claims, and the promises of all other traffic must still be
 * kept.
 */
final class BusyTraffic implements Traffic {

	static final String TABLES = """
			create table carried_result (job_id uuid not null);
			create function note_carried_result() returns trigger language plpgsql as $$
			begin
			  insert into public.carried_result values (new.job_id);
			  return null;
			end
			$$;
			create trigger note_carried_result after insert on workhorse.job_outcome
			for each row when (current_query() like '%ended_fence%') execute function note_carried_result();
			""";

	private static final List<String> QUEUES = List.of("default", "ordered", "limited");

	/**
	 * Count the results that claims have stored.
	 */
	static long carriedResults(JdbcTemplate jdbc) {
		return jdbc.queryForObject("select count(*) from carried_result", Long.class);
	}

	@Override
	public List<HandlerDefinition> handlers(Node node) {
		return List.of();
	}

	@Override
	public void call(Caller caller) {
		String queue = QUEUES.get(caller.random().nextInt(QUEUES.size()));
		try {
			new JdbcTemplate(caller.dataSource()).queryForList("select pg_notify('workhorse', ?)", "web:busy " + queue);
		}
		catch (DataAccessException ex) {
			if (!Outages.explain(ex)) {
				throw ex;
			}
		}
	}

	@Override
	public void check(Evidence evidence) {
		// It makes no job of its own.
	}

}
