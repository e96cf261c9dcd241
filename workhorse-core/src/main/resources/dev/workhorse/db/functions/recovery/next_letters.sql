-- Returns the next page of 1,000 dead letters before the cursor (before_at, before_id), latest first. It leaves out
-- dead letters that an operator dismissed, that are already flagged as replaced by another job (taken_over), that
-- failed before failed_from, or whose exception class cannot match error_filter.
-- The column closed is true if the dead letter is not flagged yet, but was run again as a new job (redriven) or
-- replaced by a newer job. row_id is the ctid of the job_outcome row, for callers that need the error.
-- Locks nothing. Indexes: job_outcome_pending_idx, job_pk, job_event_pk.
-- This is a stored function because counts, groups and maintenance must scan dead letters alike.
create function workhorse.next_letters(
  before_at timestamptz, before_id uuid, failed_from timestamptz, error_filter text
)
returns table (
  id uuid, queue text, type text, parent_id uuid, finished_at timestamptz, attempt smallint, error_type text,
  row_id tid, closed boolean
)
language plpgsql stable
set enable_seqscan = off
set enable_bitmapscan = off
set plan_cache_mode = force_generic_plan
set jit = off
as $$
#variable_conflict use_column
begin
  return query
  with letter as materialized (
    select scanned.*, job.*
    from (
      select job_id as id, finished_at, attempt, error_type, ctid as row_id
      from workhorse.job_outcome
      where
        \ir ../../../internal/operations/query/pending-letter.part.sql
        and (finished_at, job_id) < (before_at, before_id)
        and finished_at >= failed_from
        and workhorse.error_may_match(error_type, error_filter)
      order by finished_at desc, job_id desc
      limit 1000
    ) as scanned
    left join lateral (
      select queue, type, parent_id, redrive_of, newer_id from workhorse.job where job.id = scanned.id limit 1
    ) as job on true
  )
  select
    id, queue, type, parent_id, finished_at, attempt, error_type, row_id,
    id in (
      \ir ../../../internal/operations/query/taken-over.part.sql
    )
  from letter
  order by finished_at desc, id desc;
end
$$;
