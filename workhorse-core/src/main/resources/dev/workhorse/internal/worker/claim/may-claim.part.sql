-- A condition: jobs of :queue may be claimed, because it is not paused or the claim is the probe of its breaker.
(
  select cast(:probed as uuid[]) is not null or
    \ir queue-is-open.part.sql
  from (select cast(:queue as text) as queue) as asked
)
