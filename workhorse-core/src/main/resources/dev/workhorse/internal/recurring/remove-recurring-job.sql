-- Deletes a recurring job unless a live node declares it. Its jobs stay. It records the last job, so that a new
-- recurring job of the same name does not overlap with it.
-- Locks: the recurring job, then its record in removed_recurring_job.
-- Indexes: recurring_job_pk, job_pk, removed_recurring_job_pk.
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
    -- Do not keep the name if the last job was erased: the name may be personal data, and an erased job has ended
    -- anyway.
    and (select options -> 'erased' is not null from workhorse.job where id = removed.last_job_id) is not true
  on conflict (name) do update
  set last_job_id = excluded.last_job_id
)
select name from removed
