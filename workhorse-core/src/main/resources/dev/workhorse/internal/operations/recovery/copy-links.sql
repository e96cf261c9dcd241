-- A redrive reruns dead letters (:ids) as new jobs (:new_ids). This gives each new job the same prerequisites (the jobs
-- that it depends on), and copies how far they have been checked and how they ended.
-- Locks: the caller has locked the dead letters.
-- Indexes: job_waiter_pk, job_link_pk.
with redrive as materialized (
  select given.*, waiter.checked, waiter.released
  from unnest(cast(:ids as uuid[]), cast(:new_ids as uuid[])) as given (id, new_id)
  cross join lateral (select checked, released from workhorse.job_waiter where job_id = given.id limit 1) as waiter
),
link as (
  insert into workhorse.job_link (waiter_id, place, job_id, kind, own, ended)
  select redrive.new_id, link.place, link.job_id, link.kind, link.own, link.ended
  from redrive
  cross join lateral (select * from workhorse.job_link where waiter_id = redrive.id offset 0) as link
)
insert into workhorse.job_waiter (job_id, checked, released)
select redrive.new_id, redrive.checked, redrive.released
from redrive
