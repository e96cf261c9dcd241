-- Restarts the expiry of the keys of newly inserted jobs: their time to live, or their throttle or debounce interval,
-- now counts from the current time. This is needed when the insert had to wait for another transaction with the same
-- key, which then rolled back. A debounced job that was never claimed becomes due when its new window ends.
-- Locks: the jobs, which the caller has just inserted, then the job_run rows of the debounced ones.
-- Indexes: job_pk, job_run_pk.
with moment as materialized (
  select workhorse.clock() as at
),
restarted as (
  update workhorse.job
  set created_at = moment.at,
      due_at = case when key_mode not in ('debounce', 'debounce-slot') then workhorse.first_due_at(job) end,
      key_expires_at = case
        when key_mode in ('throttle-slot', 'debounce-slot') then workhorse.slot_end(moment.at, key_window_ms)
        when key_mode = 'while-unfinished' then job.key_expires_at
        else job.key_expires_at + (moment.at - job.created_at)
      end
  from moment
  where job.id = any (:ids)
    -- num_nulls means "is not null", but keeps the planner from scanning the whole index of keys.
    and num_nulls(job.key_hash) = 0
  returning job.id, job.key_mode, job.key_expires_at
)
update workhorse.job_run
set run_at = restarted.key_expires_at
from restarted
where restarted.key_mode in ('debounce', 'debounce-slot')
  and job_run.job_id = restarted.id
  -- This repeats the join condition. Without it, a planner that believes the table to be empty would read the whole
  -- index, with all its dead entries.
  and job_run.job_id = any (array(select id from restarted))
  and job_run.fence = 0
