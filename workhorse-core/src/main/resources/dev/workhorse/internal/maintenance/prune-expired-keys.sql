-- Frees the expired keys of the given jobs. Idempotency and throttle keys are always freed. A debounce key stays while
-- its job is live, so that a late request finds the job. It also stays on a dead letter, so that a later request is
-- recorded as newer.
-- Locks: the jobs; skips locked ones.
-- Indexes: job_pk, job_outcome_pk.
with expired as materialized (
  select expired.id, expired.row_id
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral (
    select job.id, job.ctid as row_id
    from workhorse.job
    where job.id = given.id
      and case when job.key_hash is not null then job.key_expires_at <= (select workhorse.clock()) end
      and (
        job.key_mode in ('idempotency', 'throttle', 'throttle-slot')
        or (select job_outcome.state <> 'failed' from workhorse.job_outcome where job_outcome.job_id = job.id)
      )
    for no key update skip locked
  ) as expired
)
update workhorse.job
set key_hash = null
where job.ctid = any (array(select row_id from expired))
  and (select workhorse.remember_keys(array_agg(id)) from expired) is not null
