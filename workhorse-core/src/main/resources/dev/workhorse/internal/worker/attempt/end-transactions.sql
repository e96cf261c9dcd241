-- Ends the open transactions of attempts that are over. Answers with one row for each: whether that was allowed.
select workhorse.end_transactions(array(
  select workhorse.attempt_mark(given.job_id, given.fence)
  from unnest(cast(:job_ids as uuid[]), cast(:fences as bigint[])) as given (job_id, fence)
)) as ended
