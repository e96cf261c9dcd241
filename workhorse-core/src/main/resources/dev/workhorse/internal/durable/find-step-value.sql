-- Reads the value of one step: a checkpoint's result, or the payload of an awaited event.
-- A standby may lack the step, so it adds a row of the kind "standby".
-- Locks: none.
-- Indexes: checkpoint_pk, job_wait_pk.
select 'checkpoint' as kind, coalesce(value_text, cast(value as text)) as value
from workhorse.checkpoint
where job_id = :job_id
  and name = :name
union all
select kind, cast(value as text)
from workhorse.job_wait
where job_id = :job_id
  and name = :name
union all
select 'standby', null
where pg_is_in_recovery()
