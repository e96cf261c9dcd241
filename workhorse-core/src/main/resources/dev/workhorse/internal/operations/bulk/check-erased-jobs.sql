-- Lists those of the given jobs of an erasure that were removed or replaced since the count, a replaced one with the
-- criteria that it must still match. An erasure that an old node has prepared has none.
-- Locks: none.
-- Indexes: bulk_action_pk, bulk_action_job_id_idx, job_pk, event_pk.
select given.id, job.id is null as removed, (select criteria from workhorse.bulk_action where id = :id) as criteria
from unnest(cast(:ids as uuid[])) as given (id)
left join lateral (select id, replacements from workhorse.job where job.id = given.id limit 1) as job on true
where case
  when job.id is null then (select true from workhorse.event where event.id = given.id) is null
  when job.replacements > 0 then job.replacements <> (
    select replacements from workhorse.bulk_action_job where job_id = given.id and action_id = :id limit 1
  )
end
