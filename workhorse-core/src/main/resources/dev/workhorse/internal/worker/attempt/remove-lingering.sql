-- Stops counting handlers that have returned. Skips rows that an operator's open transaction has locked; if that rolls
-- back, a heartbeat removes them. Answers with the handlers that still counted. Index: lingering_handler_pk.
delete from workhorse.lingering_handler
where lingering_handler.ctid = any (array(
  select handler.ctid
  from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) as given (job_id, fence)
  join workhorse.lingering_handler as handler using (job_id, fence)
  for update of handler skip locked
))
returning job_id, fence
