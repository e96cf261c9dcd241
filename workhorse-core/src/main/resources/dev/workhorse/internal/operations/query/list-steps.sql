-- Lists the first :max_rows steps of a job in order, or with :latest the last ones: its checkpoints, children and
-- waits, each with its state. A stored failure is listed under the name of its step, as failed.
-- Locks: none.
-- Indexes: checkpoint_pk, job_wait_pk, job_run_pk, job_outcome_pk.
with step as (
  select
    seq, coalesce(failure_of, name) as name, case when child_id is null then 'checkpoint' else 'child' end as kind,
    case when failure_of is not null then 'failed' when child_id is null then 'done' end as state, stored_at as at,
    cast(null as timestamptz) as until, child_id
  from workhorse.checkpoint
  where job_id = :id
    and (:with_children or child_id is null)
  union all
  select
    job_wait.seq, job_wait.name,
    case
      when job_wait.question_id is not null then 'question'
      when workhorse.signal_name(job_wait.event) is not null then 'signal'
      else job_wait.kind
    end,
    case
      when job_wait.event_id is not null then 'done'
      when job_wait.kind = 'event' and job_wait.ended_at is not null then 'timed-out'
      when job_wait.ended_at is null and job_run.state = 'waiting' and job_run.fence = job_wait.fence then 'waiting'
      when job_wait.kind = 'event' and job_run.job_id is not null then 'waiting'
      when job_wait.kind = 'event' then 'abandoned'
      when job_outcome.state <> 'succeeded' and job_outcome.finished_at < job_wait.until then 'abandoned'
      else 'done'
    end,
    job_wait.since, job_wait.until, null
  from workhorse.job_wait
  left join workhorse.job_run on job_run.job_id = job_wait.job_id
  left join workhorse.job_outcome on job_outcome.job_id = job_wait.job_id
  where job_wait.job_id = :id
    and job_wait.kind <> 'child'
)
select
  name, kind, at, until, child_id,
  coalesce(
    listed.state,
    (select cast(job_run.state as text) from workhorse.job_run where job_id = child_id),
    (select job_outcome.state from workhorse.job_outcome where job_id = child_id),
    'removed'
  ) as state
from (
  select *
  from step
  order by case when :latest then at end desc, case when :latest then seq end desc, at, seq
  limit :max_rows
) as listed
order by at, seq
