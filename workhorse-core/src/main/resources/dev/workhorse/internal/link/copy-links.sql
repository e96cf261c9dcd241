-- Copies the links of a dead letter to its redrive, and returns the redrive if it must be held. If all prerequisites
-- are known to have succeeded, it stays ready and keeps its order among other redrives.
-- Locks: the caller has locked the dead letter.
-- Indexes: job_waiter_pk, job_link_pk.
with link as (
  insert into workhorse.job_link (waiter_id, place, job_id, kind, own, ended)
  select :new_id, place, job_id, kind, own, ended
  from workhorse.job_link
  where waiter_id = :id
  returning ended
),
waiter as (
  insert into workhorse.job_waiter (job_id, checked, released)
  select :new_id, checked, released and not exists (select from link where ended is not null)
  from workhorse.job_waiter
  where job_id = :id
  returning job_id, released
)
select job_id from waiter where not released
