-- After dead letters were retried or redriven, finds the dependent jobs that must be blocked again until their
-- prerequisites end. The candidates are the recovered jobs themselves, and their dependents that have not started. A
-- candidate must be blocked if it has never been unblocked, or if one of its prerequisites is no longer finished.
-- A dependent is not blocked if a later job with its concurrency key cannot be blocked too, because that later job
-- would then overtake it.
-- Locks: these jobs, then their job_run rows. It skips locked ones, which are being promoted, claimed or cancelled.
-- Indexes: job_waiter_pk, job_link_job_idx, job_link_unsuccessful_idx, job_pk, job_run_pk, job_outcome_pk.
with candidate as materialized (
  select given.id
  from unnest(cast(:ids as uuid[])) as given (id)
  where (select workhorse.check_snapshot(cast(:ids as uuid[])))
  union
  select link.waiter_id
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral workhorse.links_to(given.id) as link
  where link.kind <> 'after'
),
waiter as materialized (
  select
    candidate.id, job.queue, job.concurrency_key,
    case when concat(run.state) in ('scheduled', 'ready') then
      not own.released or (
        select true
        from workhorse.job_link
        cross join lateral workhorse.link_target(job_link.job_id) as target
        where job_link.waiter_id = candidate.id
          and job_link.ended is not null
          and target.state in ('scheduled', 'ready', 'running', 'waiting')
          -- The job that has taken the key of a failed prerequisite may itself wait for the candidate.
          and case
            when target.id <> job_link.job_id
              and (select key_mode like '%while-unfinished' from workhorse.job where id = target.id)
            then not exists (
              \ir ../../link/all-dependents.part.sql
              where dependent.id = target.id
            )
            else true
          end
        limit 1
      )
    end as must_wait
  from candidate
  cross join lateral (select released from workhorse.job_waiter where job_id = candidate.id limit 1) as own
  cross join lateral (select state from workhorse.job_run where job_id = candidate.id limit 1) as run
  cross join lateral (select queue, concurrency_key from workhorse.job where id = candidate.id limit 1) as job
),
tried as materialized (
  select
    waiter.*,
    case when waiter.must_wait then (
      select (
        select true
        from workhorse.job_run
        where job_run.job_id = job.id
          and concat(job_run.state) in ('scheduled', 'ready')
          and job_run.attempt = 0
          and (select true from workhorse.postponement(job_run.job_id)) is null
          and not job_run.suspended
          and not job_run.holds_key
        for no key update skip locked
      )
      from (select job.id from workhorse.job where job.id = waiter.id for no key update skip locked) as job
    ) end is true as locked
  from waiter
)
select judged.id
from (
  select tried.*, bool_and(locked) over (partition by queue, concurrency_key order by id desc) as with_later_ones
  from tried
) as judged
where judged.locked
  and (judged.concurrency_key is null or judged.with_later_ones or judged.id in (select unnest(cast(:ids as uuid[]))))
