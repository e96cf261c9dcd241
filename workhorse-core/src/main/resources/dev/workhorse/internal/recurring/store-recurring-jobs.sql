-- Inserts or updates recurring jobs, which a node declares in its code or the application creates at run time. Returns
-- the number of stored rows.
-- - With :newest, as when a node starts, any stored row is overwritten. Otherwise a row is overwritten only if the same
--   node declared it, or if its declaration has expired.
-- - The next planned time changes only if the schedule changes, and never while the recurring job is due or paused. So
--   a deployment misses no run.
-- - If the start date has only just passed, the run planned for it (just_started_at) still happens, unless it already
--   has. A run up to a second earlier counts as that run, because the application may have rounded the date since.
-- - Under REPEATABLE READ or SERIALIZABLE, the statement fails if one of the recurring jobs was deleted after the
--   snapshot, because restore-last-jobs.sql would not see its last job.
-- Locks: the recurring jobs, in name order.
-- Index: recurring_job_pk.
insert into workhorse.recurring_job (
  name, type, queue, payload, priority, concurrency_key, tags, options,
  cron, every_s, fixed_delay, runs_from, runs_until, zone, overlap, catch_up, declared_by, declared_until, next_at
)
select
  given.name, given.type, given.queue, cast(given.payload as jsonb), given.priority, given.concurrency_key,
  cast(given.tags as text[]), cast(given.options as jsonb),
  given.cron, extract(epoch from given.every), given.fixed_delay, given.runs_from, given.runs_until,
  given.zone, given.overlap, given.catch_up, cast(:declared_by as uuid),
  case when cast(:declared_by as uuid) is not null then workhorse.clock() + make_interval(secs => :lease_s) end,
  case
    when stored.last_at >= given.just_started_at - interval '1 second' then given.next_at
    else coalesce(given.just_started_at, given.next_at)
  end
from unnest(
  cast(:name as text[]), cast(:type as text[]), cast(:queue as text[]), cast(:payload as text[]),
  cast(:priority as integer[]), cast(:concurrency_key as text[]), cast(:tags as text[]), cast(:options as text[]),
  cast(:cron as text[]), cast(:every as interval[]), cast(:fixed_delay as boolean[]),
  cast(:runs_from as timestamptz[]), cast(:runs_until as timestamptz[]), cast(:zone as text[]),
  cast(:overlap as boolean[]), cast(:catch_up as boolean[]), cast(:next_at as timestamptz[]),
  cast(:just_started_at as timestamptz[])
) as given (
  name, type, queue, payload, priority, concurrency_key, tags, options, cron, every, fixed_delay, runs_from, runs_until,
  zone, overlap, catch_up, next_at, just_started_at
)
left join lateral (
  select stored.last_at from workhorse.recurring_job as stored where stored.name = given.name for key share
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
    fixed_delay = excluded.fixed_delay,
    runs_from = excluded.runs_from,
    runs_until = excluded.runs_until,
    zone = excluded.zone,
    overlap = excluded.overlap,
    catch_up = excluded.catch_up,
    declared_by = excluded.declared_by,
    declared_until = excluded.declared_until,
    next_at = case
      when recurring_job.paused is not null
        or recurring_job.next_at <= workhorse.clock()
        -- A remark may follow the name of a zone, and means nothing.
        or (
          recurring_job.cron, recurring_job.every_s, recurring_job.fixed_delay, recurring_job.runs_from,
          recurring_job.runs_until, split_part(recurring_job.zone, ' ', 1)
        ) is not distinct from (
          excluded.cron, excluded.every_s, excluded.fixed_delay, excluded.runs_from, excluded.runs_until,
          split_part(excluded.zone, ' ', 1)
        )
      then recurring_job.next_at
      else excluded.next_at
    end
where :newest
  or recurring_job.declared_by is not distinct from excluded.declared_by
  or recurring_job.declared_until < workhorse.clock()
