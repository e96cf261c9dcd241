-- Returns those of the given jobs that a bulk action applies to, and whether each may have related jobs, such as a
-- parent, children or dependents, which the action could affect too.
-- Locks: none.
-- Indexes: job_pk, job_outcome_pk, job_child_uq, job_link_pk, job_link_job_idx.
select
  given.id,
  \ir has-relatives.part.sql
  as related
from unnest(cast(:ids as uuid[])) as given (id)
where workhorse.bulk_action_applies(:kind, given.id, :run_at)
