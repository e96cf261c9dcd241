-- Restarts the ttls, windows and slots of new jobs whose insert had to wait for a transaction that rolled back. A
-- debounced job that was never claimed becomes due when its new window ends.
-- Locks: the jobs, which the caller has just inserted, then the runs of the debounced ones.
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
        else job.key_expires_at + (moment.at - job.created_at)
      end
  from moment
  where job.id = any (:ids)
    -- "is not null" would allow a scan of all keys
    and num_nulls(job.key_hash) = 0
  returning job.id, job.key_mode, job.key_expires_at
)
update workhorse.job_run
set run_at = restarted.key_expires_at
from restarted
where restarted.key_mode in ('debounce', 'debounce-slot')
  and job_run.job_id = restarted.id
  -- With the join alone, a planner that takes the table for empty reads the dead entries of the whole index.
  and job_run.job_id = any (array(select id from restarted))
  and job_run.fence = 0
