-- Ends the stored settings that no running node has any more, and that this node has replaced. Nodes of another
-- :declarer may only be down, so their settings end after 30 days. Any worker may end those with an empty declared_by.
-- - A retention ends if this node has had another time for it for a whole lease, in which the other nodes could start.
--   If this node has none, it ends only a time that is shorter than the default, so it never shortens a retention.
-- - The order of a queue ends if this node works on that queue without it.
-- - A handler's retention ends if this node runs the job type without one.
-- Locks: the declarations to delete; skips locked ones.
-- Index: declaration_pk.
with moment as materialized (
  select workhorse.clock() as at
),
own as materialized (
  select name, value ->> 'of' as subject, declared_at
  from workhorse.declaration
  where kind = 'retention' and name = any (cast(:names as text[]))
),
ended as materialized (
  select setting.kind, setting.name
  from workhorse.declaration as setting
  cross join moment
  where setting.kind in ('retention', 'ordered-queue', 'handler-retention')
    and setting.declared_until < moment.at
    and (
      setting.declared_by = :declarer
      or (setting.declared_by = '' and :runs_jobs)
      or setting.declared_until < moment.at - interval '30 days'
    )
    and case setting.kind
      when 'retention' then coalesce(
        (
          select own.name <> setting.name and own.declared_at <= moment.at - make_interval(secs => :lease_s)
          from own
          where own.subject = setting.value ->> 'of'
        ),
        (
          select (fallback.time <= make_interval(secs => cast(setting.value ->> 'ms' as bigint) / 1000.0)) is not true
          from
            \ir default-retentions.part.sql
          where fallback.subject = setting.value ->> 'of'
        )
      )
      when 'ordered-queue' then setting.name = any (cast(:unordered_queues as text[]))
      else setting.name = any (cast(:plain_types as text[]))
    end
  for update of setting skip locked
)
delete from workhorse.declaration
using ended
where declaration.kind = ended.kind and declaration.name = ended.name
