-- The fast form of store-checkpoint.sql, for a statement that commits by itself and so needs no mark. Changes no row if
-- the attempt is stale or the checkpoint exists. Indexes: job_run_pk, checkpoint_pk.
insert into workhorse.checkpoint (job_id, name, seq, value, value_text, stored_at)
select job_run.job_id, :name, :seq, cast(:value as jsonb), cast(:value_text as text), workhorse.clock()
from workhorse.job_run
where job_run.job_id = :job_id
  and job_run.fence = :fence
  and job_run.worker is not null
for key share
on conflict (job_id, name) do nothing
