-- Returns a row if a job of a queue has succeeded since :since. No index lists outcomes by queue, so it looks only at
-- the latest :max_scanned successes that have the default retention.
-- Locks: none.
-- Indexes: job_outcome_finished_idx, job_pk.
select true
from (
  select job_id
  from workhorse.job_outcome
  where state = 'succeeded' and keep_until is null and finished_at > cast(:since as timestamptz)
  order by finished_at desc
  limit :max_scanned
) as latest
where (select queue = :queue from workhorse.job where id = latest.job_id)
limit 1
