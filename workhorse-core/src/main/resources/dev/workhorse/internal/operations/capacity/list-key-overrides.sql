-- Returns up to :max_rows overrides of the limits of concurrency keys, latest first, from after (:after_at, :after_id).
-- It reads no more than the :max_scanned that end last, in all queues; capped says that there are others. If none
-- matches, it returns one row that has only that column.
-- Locks: none.
-- Index: key_limit_end_idx.
with scanned as materialized (
  \ir key-overrides.part.sql
  order by override_until desc
  limit cast(:max_scanned as bigint) + 1
)
select listed.*, bound.capped
from (select count(*) > :max_scanned as capped from scanned) as bound
left join (
  select *
  from scanned
  where (cast(:queue as text) is null or queue = :queue)
    and (cast(:after_id as uuid) is null or (at, id) < (cast(:after_at as timestamptz), cast(:after_id as uuid)))
  order by at desc, id desc
  limit :max_rows
) as listed on true
order by listed.at desc, listed.id desc
