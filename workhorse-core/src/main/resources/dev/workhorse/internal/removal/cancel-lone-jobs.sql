-- Cancels the lone ones among the given jobs: those that are not claimed, and share their key with no unfinished job.
-- Returns each given job that was unfinished, and whether it is now cancelled. The others need cancel-job.sql.
-- Also returns the queue of each job's failure job, if it gets one.
-- Locks: the caller has locked the jobs and their job_run rows. The statement skips a run that the caller has missed,
-- if another transaction has locked or just changed it.
-- Indexes: job_pk, job_run_pk.
with moment as materialized (
  select workhorse.clock() as at
),
unfinished as materialized (
  select found.*
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral (
    select ctid as row_id, job_id, queue from workhorse.job_run where job_id = given.id offset 0
  ) as found
),
run as materialized (
  select unfinished.*, lone.*, job.*
  from unfinished
  cross join lateral (
    select
      job_run.type,
      \ir ../state/never-begun.part.sql
      as unstarted
    from workhorse.job_run
    where job_run.ctid = unfinished.row_id
      -- A job that waits for its prerequisites has its own id as after_id.
      and num_nonnulls(job_run.worker, nullif(job_run.after_id, job_run.job_id), job_run.next_id) = 0
    for no key update skip locked
  ) as lone
  cross join lateral (
    select ctid as job_row_id, parent_id from workhorse.job where id = unfinished.job_id offset 0
  ) as job
),
ending as (
  select
    run.row_id,
    \ir cancelled-ending.part.sql
  from run
  cross join moment
),
\ir ../state/end.part.sql,
cancelled as (
  select run.job_row_id, run.unstarted, false as returns_key
  from run
  where run.job_id in (select job_id from ended)
),
freed as (
  \ir free-cancelled-key.part.sql
    and job.ctid = cancelled.job_row_id
)
select
  unfinished.job_id, unfinished.job_id in (select job_id from ended) as cancelled,
  case
    when unfinished.job_id in (select job_id from ended where failure_job_id is not null) then unfinished.queue
  end as failure_queue
from unfinished
