-- Counts ttls, windows and slots from now, for jobs whose acceptance had to wait for another transaction that rolled
-- back. Locks their rows, which this caller has just inserted. Indexes: job_pk, job_run_pk.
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
  and job_run.fence = 0
