-- Ends jobs: replaces each job_run row by a job_outcome row, writes the history, and inserts to-do rows into the table
-- follow_up, which make a node wake waiting jobs and cancel children. Every job that fails, is cancelled or is
-- superseded (replaced by a newer job) ends here. Deleting the job_run row takes the lease from a handler that still
-- runs. A job that fails, or is superseded after a step, gets a job that runs its failure handler, if it has one.
-- So does a job that is cancelled after a step, if its failure handler asks for that.
-- Statements that record only successes include just the core of this part, store-outcome.part.sql.
--
-- Expects ending, with one row for each job_run row, which the statement has locked:
--   row_id or job_id  that row's ctid or the job's id, not both. A ctid misses a row that changed after the statement
--                     began, so use the id if the statement waited for its lock.
--   state, at         succeeded, failed, cancelled or superseded, and the current time
-- and optionally:
--   attempt           how many attempts count; by default job_run.attempt
--   result, error     the error of a cancelled job says who asked and why; that of a superseded job is its last
--                     failure; that of a succeeded job names the member that its result has lost
--   keep_until        when retention may remove the job; by default the store's setting applies
--   parent_id         the parent to wake
--   newer_id          the job that supersedes it; by default the one that waits behind it
--   superseded_by     completes the message "superseded by"
--   erased            whether an erasure cancels the job, which then gets no failure job
-- Defines ended (job_id, state, attempt, fence, next_id, watched, failure_job_id), with the jobs that it ended.
\ir store-outcome.part.sql,
end_follow_up as (
  insert into workhorse.follow_up (job_id, kind)
  select ended.parent_id, 'wake'
  from ended
  where ended.parent_id is not null
  union all
  -- Only superseded jobs need this. A statement that cancels a job takes care of the children itself.
  select ended.job_id, 'cancel-children'
  from ended
  where ended.state = 'superseded'
),
end_history as (
  insert into workhorse.job_event (job_id, at, kind, attempt, details)
  select
    ended.job_id, ended.at, case when ended.state = 'cancelled' then 'cancelled' else 'attempt-failed' end,
    case when ended.state <> 'cancelled' or ended.started_at is not null then ended.attempt end, ended.cause
  from ended
  where ended.state in ('failed', 'cancelled') or (ended.state = 'superseded' and ended.cause is not null)
  union all
  select
    ended.job_id, ended.at, 'superseded', ended.attempt,
    jsonb_build_object('message', ended.error -> 'message', 'as', coalesce(ended.newer_id, ended.next_id))
  from ended
  where ended.state = 'superseded'
)
