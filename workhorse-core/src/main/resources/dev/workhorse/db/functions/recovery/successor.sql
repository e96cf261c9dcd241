-- Returns the job that has taken over the work of a failed job or of one of its failed ancestors, or null. That
-- successor is a redrive (a new job that repeats a dead letter), or a newer job that has replaced the failed one. A
-- dead letter that has a successor is no longer retried or redriven. If the given job is itself a redrive, a newer
-- request that took the key of the original dead letter also counts as its successor.
-- Locks nothing. Indexes: job_pk, job_outcome_pk, job_event_pk.
-- This is a stored function because it loops over ancestors, and recovery, retention and the lists of dead letters
-- share it.
create function workhorse.successor(of_job uuid) returns uuid
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  member uuid := of_job;
  -- While the loop visits the original of a redrive, this is the id of that redrive.
  came_from uuid;
  seen record;
begin
  while member is not null loop
    select
      job.parent_id, job.redrive_of,
      (select state in ('failed', 'superseded') from workhorse.job_outcome where job_id = member) as failed,
      coalesce(job.newer_id, (
        select taker.id
        from workhorse.taken_over_by(member) as taker
        where not taker.redrive or came_from is null
        order by taker.turn desc
        limit 1
      )) as taker_id
    into seen
    from workhorse.job
    where job.id = member;
    if seen.failed and nullif(seen.taker_id, came_from) is not null then
      return seen.taker_id;
    end if;
    came_from := case when seen.failed and seen.redrive_of is not null then member end;
    member := case when came_from is null then seen.parent_id else seen.redrive_of end;
  end loop;
  return null;
end
$$;
