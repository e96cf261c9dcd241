-- Frees the expired keys of the given jobs.
-- Locks: the jobs; skips locked ones.
-- Indexes: job_pk, job_outcome_pk.
with expired as materialized (
  select expired.id, expired.row_id
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral (
    select job.id, job.ctid as row_id
    from workhorse.job
    where job.id = given.id
      and
      \ir expired-key.part.sql
    for no key update skip locked
  ) as expired
)
update workhorse.job
set key_hash = null
where job.ctid = any (array(select row_id from expired))
  and (select workhorse.remember_keys(array_agg(id)) from expired) is not null
