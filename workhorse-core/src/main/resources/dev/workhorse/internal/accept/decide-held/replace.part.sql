-- Updates existing jobs from new enqueue requests that have the same key, as judge.part.sql has decided. If the
-- decision is 'replaced', the job gets the content and options of the new request. If it is 'retained', the job has
-- already finished and gets only the new payload, unless the job's data was erased.
-- Expects the CTEs request and judged (the decision for each request). Defines the CTE replaced_run: ord is the number
-- of the request, and delay_ms the time until the job is due. It is null for a job that waits for an earlier job of its
-- key to end.
replacing as (
  select
    request.*, cast(cast(request.options as jsonb) ->> 'delay' as bigint) as delay_ms, judged.id as job_id,
    judged.row_id, judged.created_at, judged.key_expires_at, judged.at, judged.placed_at, judged.opens_at, judged.stage,
    judged.stage in ('started', 'retried')
      and (judged.queue, judged.concurrency_key) is not distinct from (request.queue, request.concurrency_key)
      as keeps_position
  from judged
  join request on request.ord = judged.ord
  where judged.decision = 'replaced'
    -- A job that has already run may have children and events with data of its old request. Record that for erasures
    -- before the request is overwritten.
    and (
      judged.stage in ('new', 'behind')
      or (
        select workhorse.pass_on_origins(array_agg(id))
        from judged
        where decision = 'replaced' and stage not in ('new', 'behind')
      ) is not null
    )
),
replaced_run as (
  \ir ../../state/replace-run.part.sql
  returning
    replacing.ord, replacing.row_id, job_run.run_at as due_at, job_run.placed_at, job_run.place_id, replacing.at,
    job_run.attempt, replacing.stage = 'started' as suspended, replacing.keeps_position,
    case when job_run.after_id is null then extract(epoch from job_run.run_at - replacing.at) * 1000 end as delay_ms
),
replaced as (
  select * from replaced_run join request using (ord)
),
replaced_job as (
  \ir ../../state/replace-job.part.sql
),
retained_job as (
  update workhorse.job
  set payload = cast(request.payload as jsonb),
      replacements = job.replacements + 1,
      replaced_at = judged.at
  from judged
  join request on request.ord = judged.ord
  where job.ctid = judged.row_id
    and case when judged.decision = 'retained' and not judged.erased then
      workhorse.remember_tags(judged.id, cast(request.tags as text[]))
    end
),
