-- Counts finished jobs by state, up to :max_rows for each state.
-- Locks: none.
-- Indexes: job_outcome_finished_idx, job_outcome_kept_idx.
select states.state, (
  select count(*)
  from (
    (
      select
      from workhorse.job_outcome
      where job_outcome.state = states.state
        and job_outcome.keep_until is null
      limit :max_rows
    )
    union all
    (
      select
      from workhorse.job_outcome
      where job_outcome.state = states.state
        and job_outcome.keep_until is not null
      limit :max_rows
    )
    limit :max_rows
  ) as finished
) as jobs
from unnest(array['succeeded', 'failed', 'cancelled']) as states (state)
