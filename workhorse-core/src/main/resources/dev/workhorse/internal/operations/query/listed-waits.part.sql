-- A query that adds the state of the awaited job to each pair of a waiting job and an awaited job. The state is null if
-- the awaited job has ended and needs no attention. The column may_be_held says whether the awaited job is ready,
-- scheduled or queued behind another job, so that it is worth looking up why it is not running.
-- Expects the pairs in listed (waiter_id, job_id).
-- Indexes: job_run_pk, job_outcome_pk.
select
  listed.waiter_id, listed.job_id, false as capped, (select workhorse.clock()) as at,
  run.state in ('ready', 'scheduled') or run.after_id <> listed.job_id as may_be_held,
  coalesce(cast(run.state as text), (
    select state from workhorse.job_outcome
    where job_id = listed.job_id and state = 'failed' and not dismissed and workhorse.successor(job_id) is null
  )) as state
from listed
left join lateral (select state, after_id from workhorse.job_run where job_id = listed.job_id limit 1) as run on true
