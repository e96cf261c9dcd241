-- Lists a node's lingering handlers again if their rows are missing, as they are after the node has counted as dead. An
-- operator can then release them. They get no keys back, because those have passed on meanwhile. Returns the new rows.
-- An attempt that still has its lease is left out, because the statement that ends it inserts its row. So is one
-- whose job is gone, as after a test has emptied the tables.
-- Locks: none. It looks for the row first, because "on conflict" would wait for an uncommitted release.
-- Indexes: lingering_handler_pk, job_pk, job_run_pk.
insert into workhorse.lingering_handler (job_id, fence, worker, queue, type, cause, since)
select given.job_id, given.fence, :worker, given.queue, given.type, given.cause, workhorse.clock()
from unnest(
  cast(:job_ids as uuid[]), cast(:fences as bigint[]), cast(:queues as text[]), cast(:types as text[]),
  cast(:causes as text[])
) as given (job_id, fence, queue, type, cause)
where (select true from workhorse.lingering_handler where job_id = given.job_id and fence = given.fence) is null
  and (select true from workhorse.job where job.id = given.job_id)
  and (
    select true
    \ir ../leased-run.part.sql
  ) is null
returning job_id, fence
