-- Lists the latest :max_rows failed attempts of a job, oldest first.
-- Locks: none.
-- Index: job_event_pk.
select
  attempt, at, details ->> 'node' as node, workhorse.error_cause(details) as cause,
  array(select jsonb_array_elements_text(details -> 'log')) as log,
  cast(details ->> 'droppedLines' as bigint) as dropped_lines
from (
  select * from workhorse.job_event where job_id = :id and kind = 'attempt-failed' order by id desc limit :max_rows
) as latest
order by id
