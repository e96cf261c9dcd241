-- Does the work of record-successes.sql, and releases the next job of a chain with the same commit. That is a dependent
-- which is the only one of its prerequisite, and has no other prerequisite, no concurrency key and no deadline. For
-- such a job, check_waiter would have nothing to decide. All other dependents, and locked ones, are left to that
-- function, and watched says whether there may be any. The columns next_* describe the released job.
-- Locks: the job_run rows; then each dependent's rows in job_waiter, job and job_run. Skips locked ones.
-- Indexes: job_run_pk, job_waiter_watched_idx, job_waiter_pk, job_link_pk, job_pk.
with
\ir successes.part.sql,
releasing as materialized (
  select
    ended.job_id as prerequisite_id, ended.at, waiter.row_id as waiter_row_id, run.row_id,
    cast(null as text) as concurrency_key
  from ended
  cross join lateral (
    select array(
      select job_waiter.job_id
      from workhorse.job_waiter
      where job_waiter.watched_id = ended.job_id
      order by job_waiter.job_id
      limit 2
    ) as ids
    offset 0
  ) as watchers
  cross join lateral (
    select job_waiter.ctid as row_id, job_waiter.job_id
    from workhorse.job_waiter
    where job_waiter.job_id = watchers.ids[1]
      and cardinality(watchers.ids) = 1
      -- A row that has changed since this statement began gets another ctid, which the update would not find.
      and job_waiter.xmin = (select seen.xmin from workhorse.job_waiter as seen where seen.job_id = watchers.ids[1])
      and (
        select job_link.place = 1 and job_link.job_id = ended.job_id and job_link.ended is null
        from workhorse.job_link
        where job_link.waiter_id = watchers.ids[1]
        order by job_link.place desc
        limit 1
      )
    for update skip locked
  ) as waiter
  cross join lateral (
    select job.id
    from workhorse.job
    where job.id = waiter.job_id and concat(job.concurrency_key, job.options -> 'deadline') = ''
    for no key update skip locked
  ) as job
  cross join lateral (
    select job_run.ctid as row_id
    from workhorse.job_run
    where job_run.job_id = job.id and concat(job_run.after_id) = concat(job.id)
    for update skip locked
  ) as run
),
released as (
  \ir ../../state/release.part.sql,
      run_at = greatest(job_run.run_at, releasing.at),
      placed_at = releasing.at
  from releasing
  where job_run.ctid = releasing.row_id
  returning
    releasing.prerequisite_id, releasing.waiter_row_id, job_run.job_id, job_run.queue, job_run.type, job_run.run_at
),
checked as (
  update workhorse.job_waiter
  set checked = 1, released = true, watched_id = null, blocked = false, check_at = null
  where job_waiter.ctid = any (array(select released.waiter_row_id from released))
)
select
  ended.job_id, ended.fence, ended.state as ending, ended.next_id is not null as followed,
  ended.watched and released.job_id is null as watched,
  released.job_id as next_job_id, released.queue as next_queue, released.type as next_type,
  ceil(extract(epoch from released.run_at - ended.at) * 1000) as next_due_ms
from ended
left join released on released.prerequisite_id = ended.job_id
