package dev.workhorse.chaos;

import java.time.Duration;

/**
 * Records when jobs were claimed, nodes were live and handlers ran, and checks limits
 * against that. Nodes and database share the clock of this machine. Faults can only hide
 * a handler or shorten the time in which it counts, so they cause no false alarm.
 */
final class Timeline {

	static final String TABLES = """
			create table claim (
			  job_id uuid, fence bigint, queue text, concurrency_key text, worker uuid, crashes integer, at timestamptz
			);
			create index on claim (job_id);
			create function log_claim() returns trigger language plpgsql as $$
			begin
			  insert into public.claim
			  values (new.job_id, new.fence, new.queue, new.concurrency_key, new.worker, new.crashes, new.started_at);
			  return null;
			end $$;
			create trigger log_claim after update on workhorse.job_run for each row
			when (new.state = 'running' and old.state <> 'running' and new.queue <> 'default')
			execute function log_claim();

			-- A heartbeat may commit late, but every node sees it by the time the next one replaces it.
			create table heartbeat (worker uuid, live tstzrange);
			create function log_heartbeat() returns trigger language plpgsql as $$
			begin
			  insert into public.heartbeat
			  values (old.id, tstzrange(least(clock_timestamp(), old.alive_until), old.alive_until));
			  return null;
			end $$;
			create trigger log_heartbeat after update on workhorse.worker for each row
			execute function log_heartbeat();

			-- A handler counts until it returns, or until the lease of its node may have expired.
			create table span (job_id uuid, fence bigint, type text, subject text, during tstzrange);
			create view counted as
			select job_id, worker, type, subject, queue, concurrency_key, span.during * node.live as during
			from span
			join claim using (job_id, fence)
			join (select worker, unnest(range_agg(live)) as live from heartbeat group by worker) as node using (worker)
			where node.live @> claim.at and node.live && span.during;
			""";

	private static final String TOO_MANY_HANDLERS = """
			select concat(scope, ': ', handlers, ' handlers when ', job_id, ' began at ', at, ': ', array(
			  select concat(job_id, ' of node ', worker, ' during ', during)
			  from counted
			  where queue = running.queue and SCOPE = running.scope and during @> running.at
			))
			from (
			  select
			    SCOPE as scope, queue, job_id, at, change,
			    sum(change) over (partition by SCOPE order by at, change) as handlers
			  from counted
			  cross join lateral (values (lower(during), 1), (upper(during), -1)) as edge (at, change)
			  where queue = ?
			) as running
			where change = 1 and handlers > ?
			""";

	/** After three crashes, a claim only ends the job. */
	private static final String TOO_MANY_STARTS = """
			select concat(scope, ': from ', earlier, ' to ', at)
			from (
			  select SCOPE as scope, at, lag(at, ?) over (partition by SCOPE order by at) as earlier
			  from claim
			  where queue = ? and crashes < 3
			) as start
			where at - earlier < cast(? as interval)
			""";

	private Timeline() {
	}

	/**
	 * Check how many handlers of a queue ran at once.
	 * @param scope the column that groups them: queue, concurrency_key or subject
	 */
	static void checkHandlers(Evidence evidence, String queue, String scope, int max) {
		evidence.check("%s: at most %d handlers at once per %s".formatted(queue, max, scope),
				TOO_MANY_HANDLERS.replace("SCOPE", scope), queue, max);
	}

	/**
	 * Check how many jobs of a queue were claimed in any span of a period.
	 * @param scope the column that groups them: queue or concurrency_key
	 */
	static void checkStarts(Evidence evidence, String queue, String scope, int max, Duration period) {
		evidence.check("%s: at most %d starts in %s per %s".formatted(queue, max, period, scope),
				TOO_MANY_STARTS.replace("SCOPE", scope), max, queue, period.toString());
	}

}
