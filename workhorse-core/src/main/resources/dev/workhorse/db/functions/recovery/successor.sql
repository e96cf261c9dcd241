-- Returns the job that took over the work of a failed or superseded job, or of such an ancestor: a newer request or a
-- redrive. Returns null if there is none.
-- Locks nothing. Indexes: job_pk, job_outcome_pk, job_event_pk.
-- A function because it is recursive, and recovery, retention and the lists of dead letters share it.
create function workhorse.successor(of_job uuid) returns uuid
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  member uuid := of_job;
  failed boolean;
  newer uuid;
  redriven uuid;
  parent uuid;
begin
  while member is not null loop
    select
      job.newer_id, job.redrive_of, job.parent_id,
      (select state in ('failed', 'superseded') from workhorse.job_outcome where job_id = member)
    into newer, redriven, parent, failed
    from workhorse.job
    where job.id = member;
    if failed then
      newer := coalesce(newer, (
        select cast(details ->> 'as' as uuid)
        from workhorse.job_event
        where job_id = member and kind in ('redriven', 'superseded')
        order by id desc
        limit 1
      ));
      if newer is null and redriven is not null then
        newer := workhorse.successor(workhorse.served_parent(parent, redriven));
      end if;
      if newer is not null then
        return newer;
      end if;
    end if;
    member := parent;
  end loop;
  return null;
end
$$;
