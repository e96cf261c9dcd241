-- Stores the value of each checkpoint, unless its job has one of that name.
-- Expects new_checkpoint (job_id, fence, name, seq, value, value_text), with rows only for attempts that have their
-- lease.
insert into workhorse.checkpoint (job_id, fence, name, seq, value, value_text, stored_at)
select job_id, fence, name, seq, value, value_text, workhorse.clock()
from new_checkpoint
on conflict (job_id, name) do nothing
