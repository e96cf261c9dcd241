-- Locks jobs and their ancestors for a recovery, up to the first one that another transaction has locked. Returns that
-- job, or no row if it has locked them all. Until the transaction ends, no request can take their keys, and nobody
-- else can recover a job of these families. A redriven child counts as a member of the family that it works for.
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
