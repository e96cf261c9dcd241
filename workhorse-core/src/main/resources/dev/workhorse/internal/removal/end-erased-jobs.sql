-- Cancels the unfinished jobs among those whose personal data is about to be erased, and returns the ones that a worker
-- had claimed.
-- Unlike cancel-job.sql, it does not free their keys, and it ends a running job at once, so that its handler can store
-- nothing more. That handler is recorded as still running, in the table lingering_handler, until it returns.
-- No failure handler runs, because its job would get a copy of the payload.
-- Children, and earlier jobs of the same key, need no special handling, because they are among the given jobs.
-- Locks: the caller has locked the jobs and their job_run rows.
-- Indexes: job_pk, job_run_pk.
with moment as materialized (
  select workhorse.clock() as at
),
ending as materialized (
  select
    run.row_id, 'cancelled' as state, moment.at, workhorse.cancelled_until(run.type, moment.at) as keep_until,
    (select job.parent_id from workhorse.job where job.id = given.id) as parent_id, true as erased
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral (select ctid as row_id, type from workhorse.job_run where job_id = given.id limit 1) as run
  cross join moment
),
\ir ../state/end.part.sql
insert into workhorse.lingering_handler
select handler.*
from ended
cross join lateral (select * from workhorse.as_lingering(ended.job_id, 'erased', ended.at) offset 0) as handler
where ended.started_at is not null
returning job_id
