-- Deletes bulk actions whose retention is over, in steps: up to :max_rows of their bulk_action_job rows per call, and
-- an action itself once it has no such rows left.
-- Locks: the actions, skipping locked ones, and their bulk_action_job rows.
-- Index: bulk_action_job_pk. It scans bulk_action, which is small.
with expired as materialized (
  select id from workhorse.bulk_action
  where prepared_at <= workhorse.clock() - make_interval(secs => :retention_ms / 1000.0)
  for update skip locked
),
emptied as (
  delete from workhorse.bulk_action
  where id = any (array(
    select id from expired
    where (select true from workhorse.bulk_action_job where action_id = expired.id limit 1) is null
  ))
)
delete from workhorse.bulk_action_job
where ctid = any (array(
  select ctid from workhorse.bulk_action_job where action_id = any (array(select id from expired)) limit :max_rows
))
