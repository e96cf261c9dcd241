-- Reads the messages and stack traces of the given jobs in their order: those of the latest :max_errors attempts and
-- postponements, and of the outcome. Stops after the job with which the total size reaches :max_bytes. The text of the
-- search is not a parameter, because PostgreSQL can log parameters.
-- Locks: none.
-- Indexes: job_event_pk, job_outcome_pk.
with recursive searched (row_no, total_bytes, messages, stacks) as (
  select 0, cast(0 as bigint), cast(null as text[]), cast(null as text[])
  union all
  select searched.row_no + 1, searched.total_bytes + coalesce(job.bytes, 0), job.messages, job.stacks
  from searched
  cross join lateral (
    select
      sum(octet_length(concat(error.message, error.stack))) as bytes,
      array_agg(distinct error.message) filter (where error.message is not null) as messages,
      array_agg(distinct error.stack) filter (where error.stack is not null) as stacks
    from (
      (
        select job_event.details
        from workhorse.job_event
        where job_event.job_id = (cast(:ids as uuid[]))[searched.row_no + 1]
          and job_event.kind in ('attempt-failed', 'postponed')
        order by job_event.id desc
        limit :max_errors
      )
      union all
      (
        select job_outcome.error
        from workhorse.job_outcome
        where job_outcome.job_id = (cast(:ids as uuid[]))[searched.row_no + 1]
        limit 1
      )
    ) as stored
    cross join lateral jsonb_to_record(stored.details) as error (message text, stack text)
  ) as job
  where searched.row_no < cardinality(cast(:ids as uuid[]))
    and searched.total_bytes < :max_bytes
)
select row_no, messages, stacks from searched where row_no > 0
