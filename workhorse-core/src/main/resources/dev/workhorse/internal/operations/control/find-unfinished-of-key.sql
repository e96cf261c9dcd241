-- Finds the unfinished jobs of a key: first the one that holds it, then the started job that this one waits for.
-- A job whose key an operator has released no longer belongs to it.
-- The column customer is the job's concurrency key if that names its caller (see RunOptions.withKeyOfCaller).
-- Locks: none.
-- Indexes: job_key_hash_uq, job_pk, job_run_pk.
select
  found.id,
  (
    select case when job.options -> 'keyOfCaller' is not null then job.concurrency_key end
    from workhorse.job
    where job.id = found.id
  ) as customer
from workhorse.job_run as holder
cross join lateral (values (1, holder.job_id), (2, nullif(holder.after_id, holder.job_id))) as found (place, id)
where holder.job_id = (select id from workhorse.job where key_hash = :key_hash and key_mode not like 'released-%')
  and (select true from workhorse.job_run where job_id = found.id)
order by found.place
