-- Counts the prerequisites of a job by state. Returns no row for an unknown job.
-- Locks: none.
-- Indexes: job_pk, job_link_pk, job_outcome_pk, job_run_pk.
select
  count(*) as total,
  count(*) filter (where link.state in ('scheduled', 'ready', 'running', 'waiting')) as pending,
  count(*) filter (where link.state = 'succeeded') as succeeded,
  count(*) filter (where link.state = 'failed') as failed,
  count(*) filter (where link.state = 'cancelled') as cancelled,
  count(*) filter (where link.state = 'removed') as removed
from workhorse.all_links_of(:id) as link
having exists (select from workhorse.job where job.id = :id)
