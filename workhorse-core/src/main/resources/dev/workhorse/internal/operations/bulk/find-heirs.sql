-- Finds the jobs whose data a bulk erasure must also blank, because they descend from a matching job that was removed
-- or replaced.
-- :origin_ids and :marks identify the job_origin rows that matched the erasure's criteria. Returns the jobs to which
-- those rows point (heir_id), except those that the erasure :id already covers. If a row points to an event that has
-- jobs, these jobs are returned instead of the event.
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
except
select family.id from family
