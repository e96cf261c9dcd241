-- For a bulk erasure, which blanks the data of jobs, finds the jobs that changed between its preview and its execution.
-- Lists those of the given jobs that were removed, or were replaced by a newer request. A replaced job is erased only
-- if it still matches the returned criteria, which are null if an older release prepared the erasure.
-- The column heirs lists related jobs and events, such as children, that the previewed request created before it was
-- replaced. If the job was replaced more than once, relatives created after the preview are left out, because they may
-- belong to another request.
-- Locks: none.
-- Indexes: bulk_action_pk, bulk_action_job_id_idx, job_pk, event_pk, job_origin_pk.
select given.id, job.id is null as removed, action.criteria, array(
  select heir_id
  from workhorse.job_origin
  where origin_id = job.id and marks <> '{}' and heir_id <> job.id
    and (job.replacements = counted.replacements + 1 or action.prepared_at > coalesce(
      (select heir.created_at from workhorse.job as heir where heir.id = heir_id),
      (select event.emitted_at from workhorse.event where event.id = heir_id)
    ))
) as heirs
from unnest(cast(:ids as uuid[])) as given (id)
join workhorse.bulk_action as action on action.id = :id
left join lateral (select id, replacements from workhorse.job where job.id = given.id limit 1) as job on true
left join lateral (
  select replacements from workhorse.bulk_action_job where job.replacements > 0 and job_id = job.id and action_id = :id
  limit 1
) as counted on true
where case
  when job.id is null then (select true from workhorse.event where event.id = given.id) is null
  else job.replacements <> counted.replacements
end
