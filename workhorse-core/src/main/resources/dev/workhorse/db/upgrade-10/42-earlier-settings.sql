--liquibase formatted sql

-- Takes over what the running nodes have set, because the first new node may be one without these settings. A time that
-- is no longer than the default may not have been set at all.
--changeset workhorse:10-earlier-settings
insert into ${schema}.declaration (kind, name, value, declared_by, declared_at, declared_until)
select setting.kind, setting.name, setting.value, '', ${schema}.clock(), ${schema}.clock()
from (
  select
    'retention' as kind, given.subject || ' of 0.12.0' as name,
    jsonb_build_object('of', given.subject, 'ms', max(given.ms)) as value
  from ${schema}.node_setup
  cross join lateral (
    values
      ('succeeded', succeeded_ms, 1), ('failed', failed_ms, 14), ('cancelled', cancelled_ms, 1), ('events', events_ms, 1)
  ) as given (subject, ms, default_days)
  where given.ms > given.default_days * 86400000
  group by given.subject
  union
  select 'ordered-queue', queue.key, cast('{}' as jsonb)
  from ${schema}.worker
  cross join jsonb_each(worker.queue_limits) as queue
  where queue.value ->> 'ordered' = 'true' and worker.alive_until > ${schema}.clock()
) as setting;
