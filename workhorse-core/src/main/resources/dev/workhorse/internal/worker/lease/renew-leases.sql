-- Extends the leases of a node's running attempts, and records which prefetched jobs have started by now. Returns the
-- attempts that were renewed, and whether each has a cancellation request. It changes no indexed column, so that
-- PostgreSQL can update the rows without writing to the indexes.
-- Locks: the job_run rows, in the order of their ids; skips locked ones.
-- Index: job_run_pk.
with held as materialized (
  select run.row_id, given.begun
  from (
    select *
    from unnest(
      cast(:job_ids as uuid[]), cast(:fences as bigint[]), cast(:begun as boolean[])
    ) as row (job_id, fence, begun)
    order by row.job_id
  ) as given
  cross join lateral (
    select job_run.ctid as row_id
    \ir ../leased-run.part.sql
    for no key update skip locked
  ) as run
)
update workhorse.job_run
set lease_until = moment.at + make_interval(secs => :lease_ms / 1000.0),
    ahead = job_run.ahead and not held.begun
from held
cross join (select workhorse.clock() as at) as moment
where job_run.ctid = held.row_id
returning
  job_run.job_id, job_run.fence, job_run.cancel_request is not null as cancelled,
  coalesce(cast(job_run.cancel_request ->> 'interrupt' as boolean), false) as interrupt
