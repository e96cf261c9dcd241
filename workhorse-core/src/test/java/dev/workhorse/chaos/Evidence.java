package dev.workhorse.chaos;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

import dev.workhorse.testsupport.Polling;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What callers were told, what handlers did and what is stored, to be compared once all
 * jobs have ended. A rule is a query for what breaks it.
 */
final class Evidence {

	/** For queries that read whole tables, and would slow down what they wait for. */
	static final Duration POLL_INTERVAL = Duration.ofMillis(250);

	private static final String TABLES = """
			create table request (
			  kind text not null,
			  subject text not null,
			  version integer not null,
			  style text not null,
			  lasting boolean not null,
			  answer uuid,
			  outcome text
			);
			create index on request (answer);
			create index on request (subject, version);
			create table note (subject text not null, version integer not null);
			create index on note (subject, version);
			create table effect (
			  run uuid primary key,
			  job_id uuid not null,
			  type text not null,
			  subject text not null,
			  version integer not null,
			  attempt integer not null,
			  fence bigint not null,
			  node text not null,
			  at timestamptz not null default clock_timestamp()
			);
			create index on effect (job_id);
			create table posting (job_id uuid not null, receipt uuid not null);
			create view stored as
			select
			  job.id, job.type, job.created_at, job.parent_id, job.redrive_of, job.event,
			  job.options -> 'erased' is not null as erased,
			  payload ->> 'subject' as subject, cast(payload ->> 'version' as integer) as version,
			  job_outcome.state, job_outcome.started_at, job_outcome.finished_at, job_outcome.result #>> '{}' as result
			from workhorse.job
			left join workhorse.job_outcome on job_outcome.job_id = job.id;
			""";

	/**
	 * A job waits in vain for a signal that its child never sent, because three nodes
	 * have died with that child. The child notes a run once it has sent all.
	 */
	private static final String LEFT_OVER = """
			select string_agg(left_over, ', ')
			from (
			  select concat(job_run, ' with children ', children.outcomes) as left_over
			  from workhorse.job_run
			  cross join lateral (
			    select
			      array_agg(job_outcome) as outcomes,
			      bool_or(error ->> 'type' = 'node-died' and not exists (select from effect where job_id = job.id)) as given_up
			    from workhorse.job
			    join workhorse.job_outcome on job_outcome.job_id = job.id
			    where job.parent_id = job_run.job_id
			  ) as children
			  where (job_run.type = 'signalled' and job_run.state = 'waiting' and children.given_up) is not true
			    or exists (
			      select
			      from workhorse.event as unread
			      where unread.job_id = job_run.job_id
			        and not exists (select from workhorse.job_wait where event_id = unread.id)
			    )
			  union all
			  select event::text from workhorse.event where dispatched_at is null
			  union all
			  select follow_up::text from workhorse.follow_up
			  limit 5
			) as rest
			""";

	private static final String TWO_RUNS_OF_ONE_CLAIM = """
			select format('job %s, fence %s: %s', job_id, fence, array_agg(node))
			from effect
			group by job_id, fence
			having count(*) > 1
			""";

	private static final String RESULT_OF_A_STALE_RUN = """
			select format('%s %s ended with the result of %s', stored.type, stored.id, coalesce(effect.node, 'no run'))
			from stored
			left join effect on effect.job_id = stored.id and effect.run::text = stored.result
			where stored.state = 'succeeded'
			  and not stored.erased
			  and (
			    effect.run is null or effect.fence < (select max(fence) from effect where effect.job_id = stored.id)
			  )
			""";

	private static final String ACKNOWLEDGED_BUT_NOT_DONE = """
			select format('%s %s of %s, %s: %s', request.subject, request.version, request.answer, request.style,
			  coalesce(stored.state, 'lost'))
			from request
			left join stored on stored.id = request.answer
			where request.kind = ?
			  and request.lasting
			  and request.answer is not null
			  and coalesce(stored.state, 'lost') not in ('succeeded', 'superseded')
			""";

	private static final String NOBODY_ASKED = """
			select format('%s %s: %s', subject, version, id)
			from stored
			where type = ?
			  and redrive_of is null
			  and not exists (
			    select from request
			    where request.subject = stored.subject and request.version = stored.version and request.lasting
			  )
			""";

	private static final String TRANSACTION_BROKEN = """
			select format('%s %s: %s', subject, version, style)
			from request
			where kind = ?
			  and style not in ('ALONE', 'ROLLED_BACK', 'ROLLED_BACK_AFTER_A_SECOND_MANAGER')
			  and outcome is not null
			  and not exists (select from note where note.subject = request.subject and note.version = request.version)
			""";

	private static final String LOST = """
			select format('%s %s', request.subject, request.answer)
			from request
			left join stored on stored.id = request.answer
			where request.kind = ? and request.lasting and request.answer is not null and stored.state is null
			""";

	private static final String HALF_COMMITTED = """
			select format('%s %s', subject, version)
			from note
			where not exists (
			  select from request
			  where request.subject = note.subject and request.version = note.version
			    and style not in ('ALONE', 'ROLLED_BACK', 'ROLLED_BACK_AFTER_A_SECOND_MANAGER')
			)
			""";

	private static final String TWO_AT_ONCE = """
			select format('%s: %s ran before the end of another', subject, id)
			from (
			  select
			    id, subject, (select min(at) from effect where job_id = stored.id) as begun_at,
			    lag(finished_at) over (partition by subject order by created_at, id) as before
			  from stored
			  where type = ?
			) as execution
			where begun_at < before
			""";

	private static final String LAST_REQUEST_DID_NOT_RUN = """
			select format('%s ran last with version %s, not %s', asked.subject, last.version, told)
			from (
			  select
			    subject, max(version) filter (where outcome is not null) as told,
			    max(version) filter (where outcome is null) as lost
			  from request
			  where kind = ? and lasting
			  group by subject
			) as asked
			left join lateral (
			  select effect.version
			  from stored
			  join effect on effect.run::text = stored.result
			  where stored.subject = asked.subject
			  order by stored.started_at desc
			  limit 1
			) as last on true
			where last.version is distinct from told
			  and last.version is distinct from lost
			""";

	private static final String NOT_THE_LAST_VERSION = """
			select format('%s %s ran with version %s after %s was accepted', stored.subject, stored.id, effect.version,
			  told.version)
			from stored
			join effect on effect.run::text = stored.result
			left join lateral (
			  select max(version) as version
			  from request
			  where request.answer = stored.id
			    and lasting
			    and outcome in ('accepted', 'replaced', 'created', 'updated', 'superseded')
			) as told on true
			where stored.type = ?
			  and stored.redrive_of is null
			  and effect.version is distinct from told.version
			  and not exists (
			    select from request
			    where request.subject = effect.subject and request.version = effect.version and lasting and outcome is null
			  )
			""";

	private final JdbcTemplate jdbc;

	private final Map<String, List<String>> violations = new LinkedHashMap<>();

	Evidence(DataSource dataSource) {
		this.jdbc = new JdbcTemplate(dataSource);
	}

	static void createTables(DataSource dataSource) {
		new JdbcTemplate(dataSource).execute(TABLES + Timeline.TABLES + BusyTraffic.TABLES + AbortTraffic.TABLES
				+ FullPoolTraffic.TABLES + CopyTraffic.TABLES + EffectTraffic.REFUSAL);
		OwnLimitsTraffic.setLimits(dataSource);
	}

	/**
	 * Wait until nothing is left to do.
	 */
	static void awaitEnd(JdbcTemplate jdbc) {
		Polling.await("end of all jobs")
			.pollInterval(POLL_INTERVAL)
			.untilAsserted(() -> assertThat(jdbc.queryForObject(LEFT_OVER, String.class)).isNull());
	}

	/**
	 * Check a rule.
	 * @param rule what holds, in words
	 * @param query finds what breaks it
	 */
	void check(String rule, String query, Object... arguments) {
		List<String> found = this.jdbc.queryForList(query, String.class, arguments);
		if (!found.isEmpty()) {
			this.violations.put("%s (%d)".formatted(rule, found.size()), found.subList(0, Math.min(5, found.size())));
		}
	}

	void checkRuns() {
		check("no claim is run by two handlers", TWO_RUNS_OF_ONE_CLAIM);
		check("the result is that of the last claim", RESULT_OF_A_STALE_RUN);
		check("nothing is left of a caller's transaction that rolled back", HALF_COMMITTED);
	}

	/**
	 * Check requests whose jobs may end as dead letters.
	 */
	void checkRequestsThatMayFail(String kind) {
		check(kind + ": what was acknowledged has ended", LOST, kind);
		checkNobodyElseAsked(kind);
		check(kind + ": the caller's transaction commits", TRANSACTION_BROKEN, kind);
	}

	/**
	 * What holds for all requests that make jobs of their kind.
	 */
	void checkRequests(String kind) {
		check(kind + ": what was acknowledged is done", ACKNOWLEDGED_BUT_NOT_DONE, kind);
		checkNobodyElseAsked(kind);
		check(kind + ": the caller's transaction commits", TRANSACTION_BROKEN, kind);
	}

	/**
	 * There is no job that nobody asked for, or only within a transaction that was rolled
	 * back.
	 */
	void checkNobodyElseAsked(String type) {
		check(type + ": nothing is left of what was rolled back", NOBODY_ASKED, type);
	}

	/**
	 * What holds for requests that take the place of earlier ones.
	 */
	void checkLastRequestWins(String kind) {
		check(kind + ": a job runs with the last request that it was accepted for", NOT_THE_LAST_VERSION, kind);
	}

	/**
	 * What holds for keys that never have two executions running.
	 */
	void checkOneAtATime(String kind) {
		check(kind + ": a key has one execution at a time", TWO_AT_ONCE, kind);
	}

	/**
	 * What holds for requests of which none is too late to run.
	 */
	void checkLastRequestRuns(String kind) {
		check(kind + ": the last request runs, and runs last", LAST_REQUEST_DID_NOT_RUN, kind);
	}

	/**
	 * The rules that were broken, each with a few examples.
	 */
	Map<String, List<String>> violations() {
		return this.violations;
	}

}
