-- Lists the application's version on each node, and the busy slots and recent attempts of the live ones.
-- failing_types are those that mostly fail on the node, at least 5 times, while another live node has at least 3
-- successes and fails at most a tenth of its attempts. Nodes are compared by type, because a provider's outage would
-- otherwise mark the only node that calls it.
-- Locks: none.
-- Indexes: none; it scans worker, which is small.
with node as materialized (
  select id, application_version, case when alive_until > (select workhorse.clock()) then workload end as workload
  from workhorse.worker
  order by alive_until > (select workhorse.clock()) desc, name, started_at
  limit 1000
),
compared as (
  select
    node.id, node.application_version, cast(node.workload ->> 'slots' as integer) as slots,
    cast(node.workload ->> 'busy' as integer) as busy, attempts.type, attempts.succeeded, attempts.failed,
    attempts.failed >= 5 and attempts.failed > attempts.succeeded
      and bool_or(attempts.succeeded >= greatest(3, 9 * attempts.failed)) over (partition by attempts.type) as failing
  from node
  left join jsonb_to_recordset(node.workload -> 'attempts') as attempts (type text, succeeded bigint, failed bigint)
    on true
)
select
  id, application_version, slots, busy, coalesce(sum(succeeded), 0) as succeeded, coalesce(sum(failed), 0) as failed,
  coalesce(array_agg(type order by failed desc, type) filter (where failing), '{}') as failing_types
from compared
group by id, application_version, slots, busy
