-- Returns the job that now does the work of a given one, which can be the job itself. It follows a superseded job to
-- the newer one, and a dead letter to a redrive: one that succeeded, or else the last.
-- Locks nothing. Indexes: job_outcome_pk, job_pk, job_event_pk.
-- A function because it is recursive.
create function workhorse.stand_in(of_job uuid) returns uuid
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  next_job uuid;
begin
  loop
    select case job_outcome.state
      when 'superseded' then (select job.newer_id from workhorse.job where job.id = of_job)
      when 'failed' then (
        select redrive.id
        from workhorse.job_event
        cross join lateral (select workhorse.stand_in(cast(job_event.details ->> 'as' as uuid)) as id offset 0) as redrive
        where job_event.job_id = of_job and job_event.kind = 'redriven'
        order by
          (select state = 'succeeded' from workhorse.job_outcome where job_id = redrive.id) is true desc,
          job_event.id desc
        limit 1
      )
    end
    into next_job
    from workhorse.job_outcome
    where job_outcome.job_id = of_job;
    exit when next_job is null;
    of_job := next_job;
  end loop;
  return of_job;
end
$$;
