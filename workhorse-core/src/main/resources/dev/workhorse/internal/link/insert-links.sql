-- Stores links, and returns the prerequisites that do not exist. Locks the others against removal, except for members
-- that this transaction has inserted. It locks no run. Index: job_pk.
with link as (
  insert into workhorse.job_link (waiter_id, place, job_id, kind, own)
  select *
  from unnest(
    cast(:waiter_ids as uuid[]), cast(:places as integer[]), cast(:job_ids as uuid[]), cast(:kinds as text[]),
    cast(:owns as boolean[])
  )
  returning job_id, own
)
select link.job_id
from link
where not link.own
  and (select true from workhorse.job where job.id = link.job_id for key share) is null
