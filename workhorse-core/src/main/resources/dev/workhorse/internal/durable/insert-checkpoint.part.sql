-- Stores the value of a checkpoint, unless one of that name exists.
-- Expects held (job_id), which has a row if the attempt still has its lease.
insert into workhorse.checkpoint (job_id, name, seq, value, value_text, stored_at)
select held.job_id, :name, :seq, cast(:value as jsonb), cast(:value_text as text), workhorse.clock()
from held
on conflict (job_id, name) do nothing
