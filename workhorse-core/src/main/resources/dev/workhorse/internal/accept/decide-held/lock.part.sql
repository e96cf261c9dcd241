-- Waits for and locks the jobs that own the keys of the given enqueue requests. This is the body of lock-holders.sql,
-- whose header describes the locks. It is a separate file so that lock-and-decide-held.sql can include it too.
with moment as materialized (
  select
    workhorse.clock() as at,
    \ir ../limit-wait.part.sql
),
request as (
  select *
  -- The subqueries hide the number of requests. Otherwise a plan for few would look cheaper than the cached one, and
  -- PostgreSQL would plan this at each call.
  from unnest(
    (select cast(:key_hash as bytea[])), (select cast(:key_mode as text[])), (select cast(:follow_up as boolean[]))
  ) with ordinality as given (key_hash, key_mode, follow_up, ord)
),
\ir held.part.sql,
locked as materialized (
  select affected.*, (select true from workhorse.job where job.ctid = affected.row_id for no key update) as stored
  from (select * from held where held.answer is null order by held.key_hash) as affected
)
select count(*)
from (select * from locked where locked.replaceable order by locked.key_hash) as replaceable
cross join lateral (
  select
  \ir affected-run.part.sql
  for no key update
) as job_run
