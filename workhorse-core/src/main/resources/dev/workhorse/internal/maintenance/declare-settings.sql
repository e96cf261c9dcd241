-- Stores the settings of a node that concern the whole store, or extends their leases. Returns the declared retentions
-- that are longer than the node's own.
-- An empty declared_by stands for a node without a worker, which does not change what a worker has stored.
-- declared_at begins anew :after_break, that is, when the node has just started or could not reach the database.
-- Locks: the given declarations, in the order of their keys.
-- Indexes: declaration_pk.
with moment as materialized (
  select workhorse.clock() as at
),
given as materialized (
  select kind, name, cast(value as jsonb) as value, declared_by
  from unnest(cast(:kinds as text[]), cast(:names as text[]), cast(:settings as text[]), cast(:declarers as text[]))
    as given (kind, name, value, declared_by)
),
stored as (
  insert into workhorse.declaration (kind, name, value, declared_by, declared_at, declared_until)
  select given.kind, given.name, given.value, given.declared_by, moment.at, moment.at + make_interval(secs => :lease_s)
  from given
  cross join moment
  order by given.kind, given.name
  on conflict (kind, name) do update
  set value = excluded.value,
      declared_by = coalesce(nullif(excluded.declared_by, ''), declaration.declared_by),
      declared_at = case
        when :after_break and declaration.declared_until < excluded.declared_at then excluded.declared_at
        else declaration.declared_at
      end,
      declared_until = greatest(declaration.declared_until, excluded.declared_until)
  where excluded.declared_by <> '' or declaration.declared_by = '' or declaration.value = excluded.value
)
select longer.name
from given
join workhorse.declaration as longer on longer.kind = 'retention' and longer.value -> 'of' = given.value -> 'of'
where longer.value -> 'ms' > given.value -> 'ms' and longer.value ->> 'of' <> 'open-letters'
