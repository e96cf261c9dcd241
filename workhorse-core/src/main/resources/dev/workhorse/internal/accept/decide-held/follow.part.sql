-- Tells a started job which new job of its key waits for it to end. take-over.part.sql creates that job.
-- Expects request, with one row per enqueue request, and judged from judge.part.sql, whose column fate selects the
-- jobs.
followed_run as (
  update workhorse.job_run
  set next_id = request.id
  from judged
  join request on request.ord = judged.ord
  where job_run.job_id = judged.id
    and judged.fate = 'followed'
)
