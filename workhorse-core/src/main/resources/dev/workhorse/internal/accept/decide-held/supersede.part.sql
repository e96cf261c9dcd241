-- Ends the jobs that a newer request with the same key replaces, in the state 'superseded'. If the handler of such a
-- job is still running, it is recorded in the table lingering_handler, so that concurrency limits count it until it
-- returns.
-- Expects request, with one row per enqueue request, and judged from judge.part.sql, whose column fate selects the
-- jobs.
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
