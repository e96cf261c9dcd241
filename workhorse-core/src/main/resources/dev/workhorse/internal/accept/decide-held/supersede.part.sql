-- Ends the jobs that give way to a newer one. A handler that still runs counts as lingering until it returns.
-- Expects request, the rows of the call, and judged from judge.part.sql, which has the fate of each holder.
ending as (
  select judged.id as job_id, 'superseded' as state, judged.at, request.id as newer_id
  from judged
  join request on request.ord = judged.ord
  where judged.fate = 'superseded'
),
\ir ../../state/end.part.sql,
superseded_handler as (
  insert into workhorse.lingering_handler (job_id, fence, worker, queue, type, concurrency_key, key_hash, cause, since)
  select
    judged.id, judged.fence, judged.worker, judged.queue, judged.type, judged.concurrency_key, judged.key_hash,
    'superseded', judged.at
  from judged
  where judged.fate = 'superseded'
    and judged.worker is not null
)
