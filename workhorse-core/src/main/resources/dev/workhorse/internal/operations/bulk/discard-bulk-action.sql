-- Deletes a bulk action and its list of jobs.
-- Locks: the action first, so it waits for a step of the action that is in progress.
-- Indexes: bulk_action_pk, bulk_action_job_pk.
with discarded as (
  delete from workhorse.bulk_action where id = :id returning id
),
jobs as (
  delete from workhorse.bulk_action_job where action_id = (select id from discarded)
)
select id from discarded
