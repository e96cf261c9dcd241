-- Common table expressions that lock the wake-up requests of one poll: requested (row_id, job_id) has all of them, and
-- first_requested the earliest :max_jobs. Expects moment (since).
-- Indexes: follow_up_noted_idx, job_run_pk.
first_requested as materialized (
  select follow_up.ctid as row_id, follow_up.job_id
  from workhorse.follow_up
  where follow_up.kind = 'wake'
    and follow_up.noted_at >= (select moment.since from moment)
  order by follow_up.noted_at, follow_up.id
  limit :max_jobs
  for update skip locked
),
-- One event can wake very many jobs, and those of other queues or of a higher priority must not wait for all of them.
-- So a full batch also takes the latest requests. A woken job is due now, and would overtake the earlier requests of
-- its own queue. This batch and the one before the latest show which queues have such requests.
sampled as (
  select first_requested.row_id, first_requested.job_id, true as is_earlier
  from first_requested
  union all
  select latest.row_id, latest.job_id, row_number() over (rows unbounded preceding) > :max_jobs
  from (
    select follow_up.ctid as row_id, follow_up.job_id
    from workhorse.follow_up
    where follow_up.kind = 'wake'
      and follow_up.noted_at >= (select moment.since from moment)
    order by follow_up.noted_at desc, follow_up.id desc
    limit 2 * :max_jobs
  ) as latest
),
ranked as (
  select
    sampled.row_id, run.priority,
    max(run.priority) filter (where sampled.is_earlier) over (partition by run.queue) as earlier_priority
  from sampled
  cross join lateral (select queue, priority from workhorse.job_run where job_id = sampled.job_id limit 1) as run
),
last_requested as materialized (
  select follow_up.ctid as row_id, follow_up.job_id
  from workhorse.follow_up
  where (select count(*) from first_requested) = :max_jobs
    and follow_up.ctid = any (array(
      select ranked.row_id from ranked where (ranked.priority <= ranked.earlier_priority) is not true
    ))
  for update skip locked
),
requested as materialized (
  select * from first_requested
  union all
  select * from last_requested
)
