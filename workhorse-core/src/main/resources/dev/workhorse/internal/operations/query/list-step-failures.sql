-- Lists the exceptions of the first :max_rows stored failures of a job since :since, in the order of list-steps.sql.
-- Reads only their class and message, never the bytes from which a replay rebuilds them.
-- Locks: none.
-- Index: checkpoint_pk.
select failure_of, stored_at, value ->> 'type' as type, left(value ->> 'message', 2000) as message
from (
  select failure_of, stored_at, seq, value
  from workhorse.checkpoint
  where job_id = :id and failure_of is not null and stored_at >= :since
  order by stored_at, seq
  limit :max_rows
) as failure
order by stored_at, seq
