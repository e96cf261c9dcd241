-- Counts the overdue work that no node has made ready to be claimed, such as scheduled jobs, expired leases and
-- undispatched events. It covers work that was due before :before, groups it by queue and type, and also says whether
-- any node is live.
-- Locks: none.
-- Indexes: job_run_scheduled_idx, job_run_running_idx, job_run_pk, event_pending_idx, subscription_pk,
-- follow_up_noted_idx, link_notice_noted_idx, job_waiter_check_idx, job_waiter_watched_idx, job_link_pk.
with overdue as materialized (
  select cast(:before as timestamptz) as at
)
select
  queue, type, count(*) as jobs, min(due_at) as since, sum(count(*)) over () >= :max_scanned as capped,
  exists (select from workhorse.worker where alive_until > workhorse.clock()) as has_nodes
from (
  \ir ../query/due-work.part.sql
) as due
group by queue, type
order by jobs desc, queue, type
limit 1000
