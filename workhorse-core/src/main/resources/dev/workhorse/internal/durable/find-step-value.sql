-- Reads the value of one step: a checkpoint's result, or the payload of an awaited event.
-- Locks: none.
-- Indexes: checkpoint_pk, job_wait_pk.
select coalesce(value_text, cast(value as text)) as value
from workhorse.checkpoint
where job_id = :job_id
  and name = :name
union all
select cast(value as text)
from workhorse.job_wait
where job_id = :job_id
  and name = :name
