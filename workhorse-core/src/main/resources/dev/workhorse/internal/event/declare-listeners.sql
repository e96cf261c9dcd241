-- Stores the durable listeners of a node, or extends their leases. A node that is :starting overwrites what differs.
-- Later it does so only once the lease has expired, as it has after a rollback. A node without a worker keeps the
-- stored declared_by, because end-listeners.sql compares that with the application of a worker.
-- The member formerEvents keeps the event types that the listener had before, by class, because nodes of an earlier
-- deployment still publish them after a class was renamed.
-- Locks: the given declarations, in the order of their names.
-- Indexes: declaration_pk.
with moment as materialized (
  select workhorse.clock() as at
)
insert into workhorse.declaration (kind, name, value, declared_by, declared_at, declared_until)
select
  'listener', given.name, cast(given.value as jsonb), cast(:application as text), moment.at,
  moment.at + make_interval(secs => :lease_s)
from unnest(cast(:names as text[]), cast(:listeners as text[])) as given (name, value)
cross join moment
order by given.name
on conflict (kind, name) do update
set value = excluded.value || jsonb_build_object(
      'formerEvents',
      (
        coalesce(declaration.value -> 'formerEvents', '{}')
          || jsonb_build_object(declaration.value #>> '{event,class}', declaration.value -> 'event')
      ) - (excluded.value #>> '{event,class}')
    ),
    declared_by = case when :runs_jobs then excluded.declared_by else declaration.declared_by end,
    declared_at = case
      when declaration.value - 'formerEvents' = excluded.value then declaration.declared_at
      else excluded.declared_at
    end,
    declared_until = greatest(declaration.declared_until, excluded.declared_until)
where :starting
  or declaration.value - 'formerEvents' = excluded.value
  or declaration.declared_until < excluded.declared_at
