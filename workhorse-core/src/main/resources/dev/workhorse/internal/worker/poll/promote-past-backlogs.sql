-- Makes the next jobs ready that are due since :since, but skips the backlogs that are already being made ready. A
-- backlog is the jobs of one of :queues, up to its priority in :priorities. No index has the queue of a scheduled job,
-- so it reads the jobs that it skips, which costs far less than making them ready.
-- Returns the queues of the jobs and their earliest due time, and describes the batch if it is full.
-- Locks: the job_run rows that it makes ready; skips locked ones.
-- Index: job_run_scheduled_idx.
with moment as materialized (
  select workhorse.clock() as at, cast(:since as timestamptz) as since
),
skipped as materialized (
  select cast(:queues as text[]) as queues, cast(:priorities as integer[]) as priorities
),
due as materialized (
  select job_run.ctid, job_run.queue, job_run.priority, job_run.run_at
  from workhorse.job_run
  where job_run.state in ('scheduled', 'waiting')
    and job_run.after_id is null
    and job_run.run_at >= (select moment.since from moment)
    and job_run.run_at <= (select moment.at from moment)
    and (
      job_run.priority <= (select skipped.priorities from skipped)[
        array_position((select skipped.queues from skipped), job_run.queue)
      ]
    ) is not true
  order by job_run.run_at
  limit :max_jobs
  for no key update skip locked
),
promoted as (
  \ir ../../state/make-ready.part.sql
  from moment
  where job_run.ctid = any (array(select due.ctid from due))
  returning job_run.queue, job_run.run_at
)
select
  array(select distinct promoted.queue from promoted) as queues,
  coalesce((select min(promoted.run_at) from promoted), (select moment.at from moment)) as promoted_since,
  \ir due-backlog.part.sql
