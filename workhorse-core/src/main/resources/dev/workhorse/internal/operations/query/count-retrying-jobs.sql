-- Counts the live jobs whose last attempt failed or was postponed, by type, within the bounds of
-- retrying-runs.part.sql. A job that only lost its node does not count.
-- Locks: none.
-- Indexes: job_run_setback_idx, job_event_pk.
select type, count(*) as jobs
from (
  \ir retrying-runs.part.sql
) as scanned
where (select true from workhorse.last_setback(scanned.job_id))
group by type
