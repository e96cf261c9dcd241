-- Finds who has the most failures of each given type and error. It looks among :max_scanned retrying jobs or, with
-- :dead, the latest dead letters. Of these, it samples the :max_jobs newest of each type, with their last three
-- failures. Several failures of a job show whether it fails on every node.
-- Locks: none.
-- Indexes: job_run_setback_idx, job_outcome_pending_idx, job_pk, job_event_pk.
with failing as (
  select job_id, queue, type, concurrency_key
  from (
    \ir ../query/retrying-runs.part.sql
  ) as run
  where not :dead
  union all
  select job.*
  from (
    \ir ../query/latest-letters.part.sql
  ) as letter
  cross join lateral (
    select id, queue, type, concurrency_key from workhorse.job where id = letter.job_id limit 1
  ) as job
  where :dead
),
newest as materialized (
  select *
  from (
    select *, row_number() over (partition by type order by job_id desc) as place
    from failing
    where type = any (cast(:types as text[]))
  ) as ranked
  where place <= :max_jobs
),
sample as (
  select
    concat(type, ' ', workhorse.error_name(error ->> 'type', workhorse.error_cause(error))) as subject,
    job_id, queue, type, concurrency_key, error ->> 'node' as node, true as capped
  from newest
  -- PostgreSQL would decompress the stored error at each use, so the || operator makes an uncompressed copy.
  cross join lateral (
    select details || '{}' as error
    from workhorse.job_event
    where job_event.job_id = newest.job_id and kind in ('attempt-failed', 'postponed')
    order by id desc
    limit 3
  ) as failure
)
\ir largest-shares.part.sql
