-- Tries to lock the given jobs and their ancestors (parent jobs, at any depth) for a retry or a redrive (a rerun as a
-- new job). Stops at the first job that another transaction has locked, and returns its id, or no row if all are locked
-- now. Until the transaction ends, no request can take these jobs' keys, and nobody else can recover a job with the
-- same ancestors. For a redrive, the original dead letter and its ancestors are locked too.
-- Locks: the jobs; never waits.
-- Index: job_pk.
with recursive family as (
  select job.*
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral (select id, parent_id, redrive_of from workhorse.job where job.id = given.id limit 1) as job
  union
  select earlier.*
  from family
  cross join lateral (
    select id, parent_id, redrive_of
    from workhorse.job
    where job.id = coalesce(family.parent_id, family.redrive_of)
    limit 1
  ) as earlier
)
select member.id
from (select family.id from family order by family.id offset 0) as member
where (select true from workhorse.job where job.id = member.id for no key update skip locked) is null
limit 1
