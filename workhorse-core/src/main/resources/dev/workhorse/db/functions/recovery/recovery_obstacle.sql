-- Checks the preconditions for retrying or redriving a dead letter. Returns null if they are met, or else the reason:
-- - erased: the job's data was blanked by an erasure of personal data;
-- - any reason that the function failure_obstacle returns: a failure handler (code that runs when a job fails
--   permanently) is unfinished, has undone steps, or otherwise rules out another run;
-- - parent-cancelled: the job should have been cancelled together with an ancestor (see is_abandoned);
-- - schedule-changed: the job's recurring job now has another type or payload;
-- - key-taken: a job with another type or payload has taken its whileUnfinished key. That job does not stand in for
--   it, but may be running, or have run newer content;
-- - possibly-outdated, only if in_bulk says that many jobs are recovered at once: a job with newer content may have
--   run, because the recurring job was removed, or because an earlier release of Workhorse dropped the job's key.
-- For a child job, the last three are checked on its topmost ancestor, and only if that ancestor has failed.
-- Locks nothing. Indexes: job_pk, job_outcome_pk, job_event_pk, recurring_job_pk.
-- This is a stored function because single and bulk recovery must refuse the same jobs.
create function workhorse.recovery_obstacle(of_job uuid, in_bulk boolean) returns text
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  root uuid := of_job;
  of_failure text := workhorse.failure_obstacle(of_job);
begin
  if (select options -> 'erased' is not null from workhorse.job where id = of_job) then
    return 'erased';
  elsif of_failure is not null then
    return of_failure;
  end if;
  if (select parent_id is not null or abandoned from workhorse.job where id = of_job) then
    if workhorse.is_abandoned(of_job) then
      return 'parent-cancelled';
    end if;
    root := (select line.id from workhorse.lineage(of_job) as line order by line.distance desc limit 1);
  end if;
  return (
    select case
      when schedule.type <> job.type or schedule.payload <> job.payload then 'schedule-changed'
      when job.key_mode in ('while-unfinished', 'released-while-unfinished')
        and job.key_hash is null and job.newer_id is null
      then 'key-taken'
      when not in_bulk then null
      when job.occurrence is not null and schedule.name is null then 'possibly-outdated'
      when job.key_mode is null or job.key_hash is not null then null
      when job.key_mode in ('dedupe', 'debounce', 'debounce-slot')
        or (select true from workhorse.job_event where job_id = job.id and kind = 'key-released' limit 1)
      then 'possibly-outdated'
    end
    from workhorse.job
    left join workhorse.recurring_job as schedule on schedule.name = job.occurrence ->> 'name'
    where job.id = root
      and (select state = 'failed' from workhorse.job_outcome where job_id = root)
  );
end
$$;
