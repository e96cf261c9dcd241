-- Ends the wait of a dependent job whose prerequisites have all ended, or whose deadline has passed (overdue). The job
-- is released to run, or it fails or is cancelled. Returns 'released', 'failed' or 'cancelled', or 'locked' if the job
-- was locked and nothing changed.
-- A released job joins its queue at the current time. If it has a concurrency key, it joins as of the time when its
-- last prerequisite ended, so that a late check does not change the order within the key.
-- Locks: the job, then its job_run row, then the prerequisites that make it fail; skips locked ones.
-- Indexes: job_pk, job_run_pk, job_link_pk, job_outcome_pk, job_link_unsuccessful_idx.
-- This is a stored function because each step depends on the one before, and check_waiters runs as one statement.
create function workhorse.decide_waiter(of_waiter uuid, overdue boolean, moment timestamptz) returns text
language plpgsql
as $$
declare
  own_key text;
  cause record;
  prerequisites uuid[];
  joined_at timestamptz := moment;
begin
  select concurrency_key into own_key from workhorse.job where id = of_waiter for no key update skip locked;
  if found then
    perform from workhorse.job_run where job_id = of_waiter for update skip locked;
  end if;
  if not found then
    return 'locked';
  end if;
  if overdue then
    perform workhorse.end_waiter(of_waiter, 'failed', jsonb_build_object(
      'type', 'deadline-passed', 'message', 'The deadline passed while the job waited for its prerequisites'
    ), moment);
    return 'failed';
  end if;

  select workhorse.stand_in(job_id) as job_id, ended, workhorse.link_verdict(kind, ended) as verdict into cause
  from workhorse.job_link
  where waiter_id = of_waiter and ended is not null and workhorse.link_verdict(kind, ended) is not null
  order by workhorse.link_verdict(kind, ended) desc, place
  limit 1;
  if cause.verdict = 'cancelled' then
    perform workhorse.end_waiter(of_waiter, 'cancelled', jsonb_build_object(
      'by', 'workhorse', 'reason', format('Prerequisite %s was cancelled', cause.job_id)
    ), moment);
    return 'cancelled';
  elsif found then
    -- Retrying a failed prerequisite must retry this job too. Rewriting the prerequisite's row makes a retry fail if
    -- its snapshot is too old to see this job's failure.
    prerequisites := array(
      select locked.id
      from workhorse.job_link
      cross join lateral workhorse.link_target(job_link.job_id) as target
      cross join lateral (
        select job.id
        from workhorse.job
        where job.id = target.id
          -- Skip a row that this transaction has already rewritten for another dependent.
          and job.xmin <> cast(pg_current_xact_id() as xid)
        for no key update skip locked
      ) as locked
      where waiter_id = of_waiter and ended is not null and kind = 'after' and target.state = 'failed'
    );
    update workhorse.job set retry_fence = retry_fence where id = any (prerequisites);
    perform workhorse.end_waiter(of_waiter, 'failed', jsonb_build_object(
      'type', 'prerequisite-failed', 'message', coalesce(
        -- Name the job that failed first. A job that only failed because of its prerequisite cannot be retried alone.
        (
          select error ->> 'message'
          from workhorse.job_outcome
          where job_id = cause.job_id and error_type = 'prerequisite-failed'
        ),
        format(case cause.ended
          when 'failed' then 'Prerequisite %s failed; retry it to retry this job too. '
            || 'If another job has taken over, retry its direct dependents'
          else 'Prerequisite %s was removed; enqueue it and its dependents again'
        end, cause.job_id)
      )
    ), moment);
    return 'failed';
  end if;

  if own_key is not null then
    select greatest(job.created_at, (
      select max(coalesce(
        (select finished_at from workhorse.job_outcome where job_id = target.id),
        -- The prerequisite was retried after the check read it. Use the current time, or this job would overtake the
        -- dependents that were released just before.
        case when target.state in ('scheduled', 'ready', 'running', 'waiting') then workhorse.clock() end
      ))
      from workhorse.job_link
      cross join lateral workhorse.link_target(job_link.job_id) as target
      where job_link.waiter_id = of_waiter
    ))
    into joined_at
    from workhorse.job
    where job.id = of_waiter;
  end if;
  with releasing as (
    select moment as at, own_key as concurrency_key
  )
  \ir ../../../internal/state/release.part.sql,
      run_at = greatest(job_run.run_at, joined_at),
      placed_at = joined_at
  from releasing
  where job_run.job_id = of_waiter;
  if own_key is not null then
    update workhorse.job set due_at = greatest(workhorse.first_due_at(job), joined_at) where id = of_waiter;
  end if;
  return 'released';
end
$$;
