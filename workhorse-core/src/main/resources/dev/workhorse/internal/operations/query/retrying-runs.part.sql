-- The first :max_scanned runs by due time that may be retrying, as a query. last_setback says which of them are.
-- Index: job_run_setback_idx.
select job_id, type, state, run_at, next_id, concurrency_key
from workhorse.job_run
where
  \ir may-retry.part.sql
order by run_at
limit :max_scanned
