-- Lists the paused queues, with who paused each and why. If the pause set by an operator or a handler has ended but the
-- queue's circuit breaker is still open, the breaker is reported as the source.
-- Locks: none.
-- Indexes: none; it scans queue_control, which is small.
with moment as materialized (
  select workhorse.clock() as at
)
select
  queue, paused_at, timed.source, case when timed.source = 'breaker' then 'breaker' else paused_by end as paused_by,
  case when timed.source = 'breaker' then breaker_reason else reason end as reason,
  case when timed.source <> 'breaker' and isfinite(until) then until end as until,
  case when probe_at is not null and isfinite(until) then greatest(probe_at, until) end as next_probe_at
from workhorse.queue_control
cross join moment
cross join lateral (select case when until > moment.at then queue_control.source else 'breaker' end as source) as timed
where
  \ir ../../worker/pause/pause-is-active.part.sql
order by queue
limit 1000
