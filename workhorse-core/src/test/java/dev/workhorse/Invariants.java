package dev.workhorse;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

import dev.workhorse.internal.sql.SqlStatement;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What holds in the tables after every commit, instead of foreign keys. Each query reads
 * one snapshot, so the check may run beside workers.
 */
public final class Invariants {

	private static final Map<String, String> VIOLATIONS = new LinkedHashMap<>();

	private static final String MISCOUNTED_LETTERS = """
			with letter as materialized (
			  select job.id, job.parent_id, job.redrive_of, job.newer_id
			  from workhorse.job
			  join workhorse.job_outcome on job_outcome.job_id = job.id
			  where job_outcome.state = 'failed'
			)
			select id from letter where (workhorse.successor(id) is not null) <> (id in (%s))
			""".formatted(SqlStatement.read("dev/workhorse/internal/operations/query/taken-over.part.sql").text());

	static {
		VIOLATIONS.put("every job has exactly one of job_run and job_outcome", """
				select coalesce(job.id, job_run.job_id, job_outcome.job_id)
				from workhorse.job
				full join workhorse.job_run on job_run.job_id = job.id
				full join workhorse.job_outcome on job_outcome.job_id = coalesce(job.id, job_run.job_id)
				where job.id is null
				   or (job_run.job_id is null) = (job_outcome.job_id is null)
				""");
		VIOLATIONS.put("no event without its job, but for the note that it was purged", """
				select job_event.job_id
				from workhorse.job_event
				where job_event.kind <> 'purged'
				  and not exists (select from workhorse.job where job.id = job_event.job_id)
				""");
		VIOLATIONS.put("no checkpoint, wait, progress or failure without its job", """
				select step.job_id
				from (
				  select job_id from workhorse.checkpoint
				  union all
				  select job_id from workhorse.job_wait
				  union all
				  select job_id from workhorse.job_progress
				  union all
				  select job_id from workhorse.job_failure
				) as step
				where not exists (select from workhorse.job where job.id = step.job_id)
				""");
		VIOLATIONS.put("a live failure job is the current one of a job that has failed or is superseded", """
				select job.id
				from workhorse.job
				join workhorse.job_run on job_run.job_id = job.id
				where job.options ->> 'failureOf' is not null
				  and not exists (
				    select
				    from workhorse.job_failure as failure
				    join workhorse.job_outcome as letter using (job_id)
				    where failure.job_id = cast(job.options ->> 'failureOf' as uuid)
				      and failure.failure_job_id = job.id
				      and letter.state in ('failed', 'superseded')
				  )
				""");
		VIOLATIONS.put("a running job has a lease, and no other has", """
				select job_id
				from workhorse.job_run
				where (state = 'running') <> (worker is not null and started_at is not null and lease_until is not null)
				""");
		VIOLATIONS.put("a waiting job was suspended, and knows what it waits for", """
				select job_id
				from workhorse.job_run
				where state = 'waiting'
				  and after_id is null
				  and (
				    not suspended
				    or not exists (
				      select from workhorse.job_wait
				      where job_wait.job_id = job_run.job_id and job_wait.fence = job_run.fence
				    )
				  )
				""");
		VIOLATIONS.put("a waiting job has something left to wait for, or a follow-up, or is due", """
				select job_id
				from workhorse.job_run
				where state = 'waiting'
				  and after_id is null
				  and run_at > workhorse.clock()
				  and not exists (select from workhorse.follow_up where follow_up.job_id = job_run.job_id)
				  and not exists (
				    select from workhorse.job_wait
				    where job_wait.job_id = job_run.job_id
				      and job_wait.fence = job_run.fence
				      and job_wait.ended_at is null
				      and (
				        job_wait.kind <> 'child'
				        or exists (select from workhorse.job_run as child where child.job_id = job_wait.child_id)
				      )
				  )
				""");
		VIOLATIONS.put("a job behind another waits until that ends, or its end is noted",
				"""
						select job_id
						from workhorse.job_run as behind
						where after_id is not null
						  and not (
						    state = 'waiting'
						    and coalesce(
						      case when after_id = job_id then schedule is not null or job_id in (select job_id from workhorse.job_waiter) end,
						      (select next_id = behind.job_id from workhorse.job_run as before where job_id = behind.after_id),
						      exists (select from workhorse.follow_up where job_id = behind.job_id and kind = 'wake')
						    )
						  )
						""");
		VIOLATIONS.put("a held waiter is due for a check, or will learn when the job that it watches ends", """
				select job_id
				from workhorse.job_waiter as waiter
				join workhorse.job_run using (job_id)
				where not released
				  and (
				    after_id = job_id and (
				      (watched_id is null and check_at is not null)
				      or exists (select from workhorse.job_run where job_id = waiter.watched_id and watched)
				      or exists (select from workhorse.link_notice where job_id = waiter.watched_id)
				    )
				  ) is not true
				""");
		VIOLATIONS.put("a job that is followed has one behind it", """
				select job_id
				from workhorse.job_run as before
				where next_id is not null
				  and not exists (
				    select from workhorse.job_run as behind
				    where behind.job_id = before.next_id and behind.after_id = before.job_id
				  )
				""");
		VIOLATIONS.put("a job's numbers are within their bounds",
				"""
						select id from workhorse.job where not (priority between 0 and 100 and cast(options ->> 'maxAttempts' as integer) between 1 and 100)
						""");
		VIOLATIONS.put("a key has all that its mode needs and nothing else", """
				select id
				from workhorse.job
				cross join lateral (
				  select
				    key_mode in ('idempotency', 'while-unfinished', 'debounce', 'throttle') as requested,
				    key_mode in ('debounce-slot', 'throttle-slot') as slot
				) as mode
				where key_hash is not null
				  and (key_mode like 'released-%' and key_expires_at is not null) is not true
				  and not coalesce(
				    octet_length(key_hash) = 32
				    and (mode.requested or mode.slot or key_mode = 'dedupe')
				    and (key_mode in ('dedupe', 'while-unfinished')) = (key_window_ms is null)
				    and (key_mode <> 'while-unfinished' or (key_expires_at = 'epoch' and key_exclusive))
				    and (key_mode = 'dedupe' or key_expires_at is not null)
				    and mode.requested = (key_scope is not null)
				    and (mode.requested and options -> 'erased' is null) = (key_fingerprint is not null)
				    and (mode.slot or key_preview is not null),
				    false
				  )
				""");
		VIOLATIONS.put("a child has a name, a depth and an end", """
				select id
				from workhorse.job
				where case
				  when child_name is null then parent_id is null and cancel_with_parent is null and depth is null
				  else cancel_with_parent is not null and depth > 0
				end is not true
				""");
		VIOLATIONS.put("an erased job has ended and has no data", """
				select id
				from workhorse.job
				where options -> 'erased' is not null
				  and (
				    payload <> 'null'
				    or num_nonnulls(tags, concurrency_key, trace_context, key_fingerprint) > 0
				    or not exists (select from workhorse.job_outcome where job_id = id and result is null)
				    or exists (select from workhorse.checkpoint where job_id = id)
				    or exists (select from workhorse.job_wait where job_id = id)
				    or exists (select from workhorse.job_progress where job_id = id)
				    or exists (
				      select from workhorse.job as relative
				      where job.id in (relative.parent_id, relative.redrive_of) and relative.options -> 'erased' is null
				    )
				  )
				""");
		VIOLATIONS.put("a key has one owner", """
				select min(id::text)::uuid
				from workhorse.job
				where key_hash is not null
				group by key_hash
				having count(*) > 1
				""");
		VIOLATIONS.put("an event makes one job of a type, none of a subscriber it has not got to", """
				select min(job.id::text)
				from workhorse.job
				left join workhorse.event on event.id = cast(job.event ->> 'id' as uuid)
				where job.event is not null and job.redrive_of is null
				group by job.event ->> 'id', job.type
				having count(*) > 1
				   or bool_or(
				     event.id is not null and event.dispatched_at is null
				     and job.type > coalesce(event.dispatched_to, '')
				   )
				""");
		VIOLATIONS.put("an occurrence of a recurring job has one job", """
				select min(id::text)
				from workhorse.job
				where occurrence is not null and redrive_of is null
				group by occurrence ->> 'name', occurrence ->> 'planned'
				having count(*) > 1
				""");
		VIOLATIONS.put("a run belongs to the queue and type of its job", """
				select job.id
				from workhorse.job
				join workhorse.job_run on job_run.job_id = job.id
				where job_run.queue <> job.queue
				   or job_run.type <> job.type
				   or job_run.priority <> job.priority
				     and (job_run.state <> 'ready' or -job_run.priority <= workhorse.last_claimed_rank())
				""");
		VIOLATIONS.put("the fence counts at least the attempts, and a running job has one", """
				select job_id
				from workhorse.job_run
				where attempt < 0
				   or fence < attempt
				   or (state = 'running' and attempt < 1)
				""");
		VIOLATIONS.put("an outcome other than a cancellation had an attempt, and ended after it began", """
				select job_id
				from workhorse.job_outcome
				where attempt < 0
				   or (state = 'succeeded' and attempt < 1)
				   or finished_at < started_at
				""");
	}

	private Invariants() {
	}

	/**
	 * Checks that no more jobs of one concurrency key run than a queue allows.
	 * @param dataSource the database
	 * @param queue the queue
	 * @param perKey the limit
	 */
	public static void checkLimitPerKey(DataSource dataSource, String queue, int perKey) {
		assertThat(new JdbcTemplate(dataSource).queryForList("""
				select concurrency_key
				from workhorse.job_run
				where queue = ? and state = 'running' and concurrency_key is not null
				group by concurrency_key
				having count(*) > ?
				""", String.class, queue, perKey)).as("keys of which more than %d jobs run", perKey).isEmpty();
	}

	/**
	 * Checks a database and fails naming the rule that is broken and the jobs that break
	 * it.
	 * @param dataSource the database
	 */
	public static void check(DataSource dataSource) {
		JdbcTemplate jdbc = new JdbcTemplate(dataSource);
		new TransactionTemplate(new JdbcTransactionManager(dataSource)).executeWithoutResult((status) -> {
			// Tables that were analyzed while empty would be joined in quadratic time.
			jdbc.execute("set local enable_nestloop = off; set local enable_seqscan = off; set local jit = off");
			VIOLATIONS.forEach((rule, query) -> assertThat(find(jdbc, query)).as(rule).isEmpty());
			// Citus refuses a query of a test that calls a stored function for each row.
			if (jdbc.queryForList("select from pg_extension where extname = 'citus'").isEmpty()) {
				assertThat(find(jdbc, MISCOUNTED_LETTERS)).as("counts of dead letters agree with successor").isEmpty();
			}
		});
		Boolean unique = jdbc.queryForObject("""
				select exists (
				  select from pg_index
				  where indexrelid = to_regclass('workhorse.job_key_hash_uq') and indisunique and indisvalid
				)
				""", Boolean.class);
		assertThat(unique).as("one owner per key is a unique index").isTrue();
	}

	/** Prepares the query, because planning it takes far longer than running it. */
	private static List<String> find(JdbcTemplate jdbc, String query) {
		return jdbc.query((connection) -> connection.prepareStatement(query), (row, index) -> row.getString(1));
	}

}
