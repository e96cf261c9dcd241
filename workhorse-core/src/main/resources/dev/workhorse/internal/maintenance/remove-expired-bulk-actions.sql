-- Removes up to :max_rows entries of bulk actions whose retention is over, and those actions that have none left.
-- Locks: the actions, skipping locked ones, and their entries.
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
