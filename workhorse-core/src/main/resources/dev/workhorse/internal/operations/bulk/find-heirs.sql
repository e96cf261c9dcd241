-- For a bulk erasure, which blanks the data of jobs, finds the descendants of matching jobs that were deleted or
-- replaced. The data of these descendants must be blanked too.
-- The table job_origin links such a job (origin_id) to the jobs and events that descend from it (heir_id). The caller
-- passes the rows that matched the erasure's criteria, as job ids (:origin_ids) and the hashes of their tags (:marks).
-- Returns the ids of the descendants, except those that the erasure :id already covers. For an event, it returns the
-- jobs that were created for the event, if there are any.
-- The hash of a concurrency key ignores case. So an erasure by :concurrency_key leaves out a descendant whose own key
-- differs from it only in case, because that is another customer's.
-- Locks: none.
-- Indexes: job_origin_pk, bulk_action_job_pk and those of find-family.sql.
with recursive
\ir selected-family.part.sql
select coalesce(made.id, given.id)
from unnest(cast(:origin_ids as uuid[]), cast(:marks as text[])) as origin (id, marks)
cross join lateral (
  select heir_id as id
  from workhorse.job_origin
  where origin_id = origin.id and marks = cast(origin.marks as bigint[])
  offset 0
) as given
left join lateral (
  \ir ../../removal/jobs-of-event.part.sql
  offset 0
) as made on true
where cast(:concurrency_key as text) is null or (
  select true
  from (
    select concurrency_key from workhorse.job where id = coalesce(made.id, given.id)
    union all
    select concurrency_key from workhorse.event where id = given.id
  ) as own
  where own.concurrency_key <> :concurrency_key and lower(own.concurrency_key) = lower(:concurrency_key)
  limit 1
) is null
except
select family.id from family
