-- Finds the search results that can be collapsed into one row: runs of the same recurring job that have the same state.
-- Returns those of the given jobs that belong to a recurring job and are not running, each with its group key (fold).
-- Failed runs are grouped only if their errors have the same class, so that no error hides behind another.
-- Locks: none.
-- Indexes: job_pk, job_outcome_pk, job_run_pk.
select id, concat(state, ' ', schedule) as fold
from (
  select
    given.id, found.schedule,
    coalesce(
      (
        select case when state in ('failed', 'superseded') then concat('failed ', error_type) else state end
        from workhorse.job_outcome
        where job_id = given.id
      ),
      (select cast(state as text) from workhorse.job_run where job_id = given.id)
    ) as state
  from unnest(cast(:ids as uuid[])) as given (id)
  cross join lateral (
    select job.occurrence ->> 'name' as schedule from workhorse.job where job.id = given.id limit 1
  ) as found
  where found.schedule is not null
  offset 0
) as occurrence
where state <> 'running'
