-- Removes a recurring job that no living node declares. Its jobs stay, and the last one is remembered for a new
-- recurring job of that name. Indexes: recurring_job_pk, removed_recurring_job_pk.
with removed as (
  delete from workhorse.recurring_job
  where recurring_job.name = :name
    and coalesce(recurring_job.declared_until < workhorse.clock(), true)
  returning recurring_job.name, recurring_job.last_job_id
),
remembered as (
  insert into workhorse.removed_recurring_job (name, last_job_id)
  select removed.name, removed.last_job_id
  from removed
  where removed.last_job_id is not null
  on conflict (name) do update
  set last_job_id = excluded.last_job_id
)
select name from removed
