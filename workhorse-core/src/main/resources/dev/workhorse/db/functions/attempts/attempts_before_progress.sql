-- Returns how many attempts a job had used before the one that stored its latest step or wait. These no longer count
-- towards its max attempts and its backoff. A stored failure is no progress, and an operator's retry starts the count
-- of attempts again.
-- An earlier release stored no fence with a failed attempt. Its time serves instead, because a fence is the time of
-- its claim in microseconds.
-- Locks nothing. Indexes: checkpoint_pk, job_wait_pk, job_event_pk.
-- This is a stored function so that a claim plans these queries only for a job that has failed before.
create function workhorse.attempts_before_progress(of_job uuid) returns integer
language plpgsql stable strict
set enable_seqscan = off
as $$
declare
  progress bigint := greatest(
    (select max(fence) from workhorse.checkpoint where job_id = of_job and failure_of is null),
    (select max(fence) from workhorse.job_wait where job_id = of_job)
  );
begin
  if progress is null then
    return 0;
  end if;
  return coalesce(
    (
      select attempt
      from workhorse.job_event
      where job_id = of_job
        and (
          kind = 'retried'
          or (
            kind in ('attempt-failed', 'lease-expired')
            and details -> 'uncounted' is null
            and coalesce(cast(details ->> 'fence' as bigint), extract(epoch from at) * 1000000) < progress
          )
        )
      order by id desc
      limit 1
    ),
    0
  );
end
$$;
