-- Deletes the lingering_handler rows of handlers that have finally returned after their attempt was over, so that they
-- no longer count for limits. Returns the deleted rows.
-- Locks: their rows. A row that an operator's transaction has locked is skipped, and a later heartbeat deletes it.
-- Index: lingering_handler_pk.
delete from workhorse.lingering_handler
where lingering_handler.ctid = any (array(
  select handler.ctid
  from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) as given (job_id, fence)
  join workhorse.lingering_handler as handler using (job_id, fence)
  for update of handler skip locked
))
returning job_id, fence
