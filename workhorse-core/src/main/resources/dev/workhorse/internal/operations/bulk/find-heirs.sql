-- Lists the heirs of the given origins that the erasure :id does not reach yet. The jobs of an event stand for it.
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
