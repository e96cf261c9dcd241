-- Counts the jobs of the list :list_id that a bulk action would have changed if their text had matched exactly, and
-- lists the newest :max_jobs of them.
-- Locks: none.
-- Indexes: bulk_action_job_pk and those of bulk_action_applies.
with kept as materialized (
  select job_id
  from workhorse.bulk_action_job
  where action_id = :list_id and workhorse.bulk_action_applies(:kind, job_id, :run_at)
)
select
  (select count(*) from kept) as lookalikes,
  array(select job_id from kept order by job_id desc limit :max_jobs) as lookalike_ids
