-- Removes the lingering handlers that have returned, so that they no longer count for limits. Returns those it removed.
-- Locks: their rows. Skips one that an operator's transaction has locked, which a heartbeat then removes.
-- Index: lingering_handler_pk.
delete from workhorse.lingering_handler
where lingering_handler.ctid = any (array(
  select handler.ctid
  from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) as given (job_id, fence)
  join workhorse.lingering_handler as handler using (job_id, fence)
  for update of handler skip locked
))
returning job_id, fence
