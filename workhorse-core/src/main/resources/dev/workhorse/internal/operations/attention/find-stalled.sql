-- Counts the overdue work that no node has made ready to be claimed, such as scheduled jobs, expired leases and
-- undispatched events. It covers work that was due before :before, groups it by queue and type, and also says whether
-- any node is live.
-- Jobs that only wait for their turn in a backlog are left out, if a node has noted in the last :note_ms that it is
-- making that backlog ready (note-backlogs.sql). A job that it has skipped, because it is locked, still counts.
-- Locks: none.
-- Indexes: job_run_scheduled_idx, job_run_running_idx, job_run_pk, event_pending_idx, subscription_pk,
-- follow_up_noted_idx, link_notice_noted_idx, job_waiter_check_idx, job_waiter_watched_idx, job_link_pk;
-- it scans shared_look, which is small.
with overdue as materialized (
  select
    cast(:before as timestamptz) as at,
    array_agg(substring(name from '^backlog of (.*)')) as backlog_queues, array_agg(taken_at) as backlogs_reached
  from workhorse.shared_look
  where starts_with(name, 'backlog of ')
    and begun_at between workhorse.clock() - make_interval(secs => :note_ms / 1000.0) and workhorse.clock()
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
