package dev.workhorse.internal.worker.claim;

import java.util.List;

import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Shows that the nodes of a random test have claimed jobs with both
 * {@code claim-few-jobs.sql} and {@code claim-within-limits.sql}, and have switched
 * between them in both directions. A trigger logs the statement that claims each job with
 * a concurrency key. Prefetches, probes and batches are left out, because they have no
 * choice.
 */
public final class ClaimSwitches {

	/** The switches of a queue that has a concurrency per key and is not ordered. */
	public static final List<String> PER_KEY = List.of("per key: to few jobs", "per key: to the round robin");

	/** The switches of both an unordered and an ordered queue. */
	public static final List<String> ALL = List.of(PER_KEY.get(0), PER_KEY.get(1), "ordered: to few jobs",
			"ordered: to the round robin");

	private static final String CREATE = """
			create table public.limited_claim (
			  id bigint generated always as identity, worker uuid, queue text, ordered boolean, few boolean
			);
			create function public.log_limited_claim() returns trigger language plpgsql as $$
			begin
			  if current_query() like '%lock_few_jobs%' or current_query() like '%turn.report%' then
			    insert into public.limited_claim (worker, queue, ordered, few)
			    select new.worker, new.queue, new.holds_key, current_query() like '%lock_few_jobs%'
			    where not exists (select from workhorse.worker where id = new.worker and new.type = any (batch_types));
			  end if;
			  return null;
			end
			$$;
			create trigger log_limited_claim after update on workhorse.job_run for each row
			when (old.state = 'ready' and new.state = 'running' and new.concurrency_key is not null and not new.ahead)
			execute function public.log_limited_claim()""";

	private static final String FIND = """
			select concat(
			  case when ordered then 'ordered' else 'per key' end,
			  case when few then ': to few jobs' else ': to the round robin' end
			)
			from (
			  select ordered, few, lag(few) over (partition by worker, queue order by id) as was_few
			  from public.limited_claim
			) as claim
			where few <> was_few""";

	private final JdbcTemplate jdbc;

	private ClaimSwitches(JdbcTemplate jdbc) {
		this.jdbc = jdbc;
	}

	/** Start logging, in a database that no other test uses afterwards. */
	public static ClaimSwitches logIn(JdbcTemplate jdbc) {
		jdbc.execute(CREATE);
		return new ClaimSwitches(jdbc);
	}

	/** The expected switches that no node has made yet. */
	public List<String> missingOf(List<String> expected) {
		List<String> seen = this.jdbc.queryForList(FIND, String.class);
		return expected.stream().filter((each) -> !seen.contains(each)).toList();
	}

	@Override
	public String toString() {
		return this.jdbc
			.queryForList("select switch || ' ' || count(*) from (%s) as seen (switch) group by switch order by switch"
				.formatted(FIND), String.class)
			.toString();
	}

}
