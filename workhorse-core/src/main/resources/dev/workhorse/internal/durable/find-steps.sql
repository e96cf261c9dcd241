-- Reads what the handler of a job has done before: its checkpoints, waits and children, in the order they were first
-- reached. Locks nothing. Indexes: checkpoint_pk, job_wait_pk.
select
  case when child_id is null then 'checkpoint' else 'child' end as kind,
  name, seq, coalesce(value_text, cast(value as text)) as value, child_id,
  cast(null as timestamptz) as until, true as ended, cast(null as uuid) as event_id
from workhorse.checkpoint
where job_id = :job_id
union all
select kind, name, seq, cast(value as text), child_id, until, ended_at is not null, event_id
from workhorse.job_wait
where job_id = :job_id
  and kind <> 'child'
order by seq
