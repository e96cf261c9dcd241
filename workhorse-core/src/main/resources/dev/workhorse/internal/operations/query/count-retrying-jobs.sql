-- Counts the live jobs whose last attempt failed or was postponed, by job type. Scans at most :max_scanned jobs (see
-- retrying-runs.part.sql). A job whose attempt ended only because its node died is not counted.
-- Locks: none.
-- Indexes: job_run_setback_idx, job_event_pk.
select type, count(*) as jobs
from (
  \ir retrying-runs.part.sql
) as scanned
where (select true from workhorse.last_setback(scanned.job_id))
group by type
