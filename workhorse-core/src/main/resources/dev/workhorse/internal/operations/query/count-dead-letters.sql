-- Counts dead letters by queue and job type, leaving out those that were dismissed, redriven or replaced. Covers only
-- the latest :max_scanned.
-- Locks: none.
-- Indexes: job_outcome_pending_idx, job_pk, job_event_pk.
select queue, type, count(*) as jobs
from workhorse.open_letters(null, null, null, cast(:max_scanned as integer))
where type is not null
group by queue, type
order by queue, type
