-- Inserts or updates recurring jobs that a node declares, or that the application puts at run time. Returns the number
-- of stored rows.
-- - With :newest, as when a node starts, it replaces any stored row. Otherwise it replaces only a row with the same
--   declarer, or one whose declaration has lapsed.
-- - The next planned time changes only with the schedule, and never while it is due or paused, so a deployment misses
--   no run.
-- - Above read committed, it fails if one was removed since the snapshot, which would hide its last job from
--   restore-last-jobs.sql.
-- Locks: the recurring jobs, in name order.
-- Index: recurring_job_pk.
insert into workhorse.recurring_job (
  name, type, queue, payload, priority, concurrency_key, tags, options,
  cron, every_s, zone, overlap, catch_up, declared_by, declared_until, next_at
)
select
  given.name, given.type, given.queue, cast(given.payload as jsonb), given.priority, given.concurrency_key,
  cast(given.tags as text[]), cast(given.options as jsonb),
  given.cron, extract(epoch from given.every), given.zone, given.overlap, given.catch_up,
  cast(:declared_by as uuid),
  case when cast(:declared_by as uuid) is not null then workhorse.clock() + make_interval(secs => :lease_s) end,
  given.next_at
from unnest(
  cast(:name as text[]), cast(:type as text[]), cast(:queue as text[]), cast(:payload as text[]),
  cast(:priority as integer[]), cast(:concurrency_key as text[]), cast(:tags as text[]), cast(:options as text[]),
  cast(:cron as text[]), cast(:every as interval[]), cast(:zone as text[]), cast(:overlap as boolean[]),
  cast(:catch_up as boolean[]), cast(:next_at as timestamptz[])
) as given (
  name, type, queue, payload, priority, concurrency_key, tags, options, cron, every, zone, overlap, catch_up, next_at
)
left join lateral (
  select from workhorse.recurring_job as stored where stored.name = given.name for key share
) as stored on true
order by given.name
on conflict (name) do update
set type = excluded.type,
    queue = excluded.queue,
    payload = excluded.payload,
    priority = excluded.priority,
    concurrency_key = excluded.concurrency_key,
    tags = excluded.tags,
    options = excluded.options,
    cron = excluded.cron,
    every_s = excluded.every_s,
    zone = excluded.zone,
    overlap = excluded.overlap,
    catch_up = excluded.catch_up,
    declared_by = excluded.declared_by,
    declared_until = excluded.declared_until,
    next_at = case
      when recurring_job.paused is not null
        or recurring_job.next_at <= workhorse.clock()
        or (recurring_job.cron, recurring_job.every_s, recurring_job.zone)
          is not distinct from (excluded.cron, excluded.every_s, excluded.zone)
      then recurring_job.next_at
      else excluded.next_at
    end
where :newest
  or recurring_job.declared_by is not distinct from excluded.declared_by
  or recurring_job.declared_until < workhorse.clock()
