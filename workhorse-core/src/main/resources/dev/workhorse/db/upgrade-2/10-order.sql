--liquibase formatted sql

--changeset workhorse:2-job-run-placed-at
alter table ${schema}.job_run add column placed_at timestamptz;
comment on column ${schema}.job_run.placed_at is 'When the job joined its concurrency key. Its place in an ordered queue is the later of this and run_at.';

--changeset workhorse:2-job-run-place-id
alter table ${schema}.job_run add column place_id uuid;
comment on column ${schema}.job_run.place_id is 'The request that gave the job its place, which orders places of the same time. Null means job_id.';

-- Only first_in_order repeats the condition on the length, so no other query can choose this index by mistake.
--changeset workhorse:2-job-run-order-idx runInTransaction:false
drop index concurrently if exists ${schema}.job_run_order_idx;
create index concurrently job_run_order_idx on ${schema}.job_run
  (queue, concurrency_key, (not holds_key), (greatest(run_at, placed_at)), (coalesce(place_id, job_id)))
  where octet_length(concurrency_key) > 0 and state <> 'running';

-- Finds the next job of an ordered key that has no running job: the started one, or else the one with the first place.
-- Its state does not matter, so no job overtakes one that is due and not yet promoted.
--changeset workhorse:2-first-in-order splitStatements:false
create function ${schema}.first_in_order(of_queue text, of_key text)
returns table (row_id tid, state text, type text)
language sql stable
as $$
select job_run.ctid, cast(job_run.state as text), job_run.type
from ${schema}.job_run
where job_run.queue = of_queue
  and job_run.concurrency_key = of_key
  and octet_length(job_run.concurrency_key) > 0
  and job_run.state <> 'running'
  -- a job must not block the one that it waits for, if that one has yet to get its turn
  and (
    job_run.after_id is null
    or (
      select before.queue = of_queue and before.concurrency_key is not null
        and not before.holds_key and before.worker is null
      from ${schema}.job_run as before
      where before.job_id = job_run.after_id
    ) is not true
  )
order by
  not job_run.holds_key, greatest(job_run.run_at, job_run.placed_at), coalesce(job_run.place_id, job_run.job_id)
limit 1
$$;
