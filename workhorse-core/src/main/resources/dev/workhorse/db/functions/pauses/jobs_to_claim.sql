-- Returns the jobs of jobs-to-claim.part.sql. paused says that a pause covers the job, so that a claim would only park
-- it. PostgreSQL stores the whole result, if need be in a temporary file, so include the part to read many jobs.
-- Locks nothing. Indexes: job_run_ready_idx, part_pause_end_idx.
-- This is a stored function because its estimated cost would make PostgreSQL compile the calling statement even while
-- nothing is paused.
create function workhorse.jobs_to_claim(of_queue text, max_jobs bigint)
returns table (job_id uuid, type text, concurrency_key text, run_at timestamptz, paused boolean)
language sql volatile
set enable_seqscan = off
set enable_bitmapscan = off
set jit = off
as $$
select
  run.job_id, run.type, run.concurrency_key, run.run_at,
  \ir ../../../internal/worker/pause/job-is-paused.part.sql
from (
  \ir ../../../internal/operations/query/jobs-to-claim.part.sql
) as run
$$;
